#include "sim/store/clients/resp/connection.h"

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "core/base/check.h"
#include "net/resp/request_writer.h"
#include "net/tls/tls_stream.h"
#include "sim/store/clients/resp/resp_client.h"
#include "sim/store/clients/workload/client_cuts.h"

namespace paxosstore::sim::resp {
namespace {

constexpr size_t kShownBytesMax = 200;
// A longer request is never sent as a line, because nodes limit the length of lines.
constexpr size_t kInlineBytesMax = 4 << 10;

std::string Shown(const std::string& text) { return absl::CEscape(text.substr(0, kShownBytesMax)); }

std::string InlineWord(const std::string& word) {
  if (!word.empty() && std::ranges::all_of(word, absl::ascii_isalnum)) return word;
  std::string quoted = "\"";
  for (const unsigned char byte : word) {
    const bool is_plain = absl::ascii_isgraph(byte) && byte != '"' && byte != '\\';
    quoted += is_plain ? std::string(1, static_cast<char>(byte)) : absl::StrFormat("\\x%02x", byte);
  }
  return quoted + "\"";
}

std::string Encode(const Query& query, bool is_inline) {
  std::string bytes = query.raw;
  if (!bytes.empty()) return bytes;
  net::AppendRequest(query.words, bytes);
  if (!is_inline || bytes.size() > kInlineBytesMax) return bytes;
  bytes.clear();
  for (const std::string& word : query.words)
    bytes += (bytes.empty() ? "" : " ") + InlineWord(word);
  return bytes + "\r\n";
}

Words GreetingWords(Greeting greeting, const std::string& password) {
  if (greeting == Greeting::kResp2) {
    return password.empty() ? Words{"PING"} : Words{"AUTH", password};
  }
  return password.empty() ? Words{"HELLO", "3"} : Words{"HELLO", "3", "AUTH", "default", password};
}

}  // namespace

std::string Shown(const Query& query) {
  return Shown(query.raw.empty() ? absl::StrJoin(query.words, " ") : query.raw);
}

bool IsPlannedOnlySince(const ClusterFacts& cluster, Instant since) {
  const Duration drain_max = cluster.settings().drain_max;
  if (drain_max != Duration() && drain_max < Seconds(2)) return false;
  if (!cluster.FaultFreeSince(since) || cluster.QuietSince(since)) return false;
  const auto members = std::ranges::count_if(
      cluster.Nodes(), [&](NodeId node) { return cluster.IsSettledMember(node); });
  return members >= 3;
}

Connection::Connection(RespClient* client, NodeId node, Greeting greeting)
    : shared_(&client->shared()), client_(client), node_(node), greeting_(greeting) {}

Connection::~Connection() { CancelTimers(); }

EventLoop& Connection::loop() const { return *shared_->context.loop; }

void Connection::CancelTimers() {
  if (open_ == nullptr) return;
  for (TimerId timer : {open_->deadline, open_->write_timer, open_->read_timer})
    loop().Cancel(timer);
}

void Connection::Trace(const std::string& what) const {
  if (!shared_->context.trace) return;
  shared_->context.trace(
      absl::StrCat("client ", client_->number(), " at node ", node_.value(), ": ", what));
}

Answers Connection::Exchange(Queries queries) {
  return Exchange(std::move(queries), client_->GoodManner());
}

Answers Connection::Exchange(Queries queries, Manner manner) {
  Start(std::move(queries), std::move(manner));
  client_->Await([this] { return !busy(); });
  return std::move(answers_);
}

Answers Connection::ExchangeDuring(const Connection& other, Queries queries) {
  Start(std::move(queries), client_->GoodManner());
  client_->Await([&] { return !busy() || !other.busy(); });
  return busy() ? Answers() : std::move(answers_);
}

void Connection::Start(Queries queries, Manner manner, AnswersFn done) {
  CHECK(open_ == nullptr && !queries.empty());
  open_ = std::make_unique<Open>();
  Open& open = *open_;
  open.queries = std::move(queries);
  open.manner = std::move(manner);
  open.done = std::move(done);
  open.began = shared_->now();
  if (closed()) return Complete();
  for (const Query& query : open.queries) {
    if (shared_->context.trace) Trace("sends " + Shown(query));
    open.bytes += Encode(query, open.manner.is_inline);
    open.ends.push_back(open.bytes.size());
  }
  open.bytes.resize(open.bytes.size() * open.manner.hangup_at / Manner::kWhole);
  std::ranges::sort(open.manner.cuts, std::greater<>());
  open.deadline = loop().After(open.manner.timeout + open.manner.read_after,
                               [this] { End("timed out", /*by_node=*/false); });
  if (open.manner.read_after != Duration()) {
    open.is_deaf = true;
    open.read_timer = loop().After(open.manner.read_after, [this] {
      open_->is_deaf = false;
      Parse();
    });
  }
  // All clients share one machine, so the network cannot cut only some of them off.
  const ClientCuts* const cuts = shared_->cuts;
  if (cuts != nullptr && cuts->IsCut(client_->number(), node_, shared_->now())) return;
  if (state_ == State::kReady) return Write();
  connecting_ = loop().streams().Connect(
      shared_->cluster().AddressOf(node_),
      [this](absl::StatusOr<std::unique_ptr<Stream>> stream) { OnConnected(std::move(stream)); });
}

void Connection::OnConnected(absl::StatusOr<std::unique_ptr<Stream>> stream) {
  if (!stream.ok()) return End(std::string(stream.status().message()), /*by_node=*/true);
  stream_ = *std::move(stream);
  // If TLS is optional, every second client uses it.
  const TlsContext* const tls = shared_->context.tls;
  if (tls == nullptr ||
      (shared_->cluster().settings().tls == "optional" && client_->number() % 2 == 0))
    return Greet();
  std::unique_ptr<TlsSession> session = tls->NewClient(stream_->remote().address);
  stream_ = std::make_unique<net::TlsStream>(std::move(stream_), &loop(), std::move(session));
  stream_->WaitWritable([this](absl::Status status) {
    if (!status.ok()) return End(std::string(status.message()), /*by_node=*/true);
    Greet();
  });
}

void Connection::Greet() {
  state_ = greeting_ == Greeting::kNone ? State::kReady : State::kGreeting;
  Read();
  if (state_ == State::kReady) return Write();
  std::string bytes;
  net::AppendRequest(GreetingWords(greeting_, shared_->cluster().settings().password), bytes);
  if (stream_->TryWrite(bytes).value_or(0) != bytes.size()) Close();
}

void Connection::Write() {
  if (!is_waiting()) return;
  Open& open = *open_;
  std::vector<uint64_t>& cuts = open.manner.cuts;
  while (open.written < open.bytes.size()) {
    const size_t upto =
        open.bytes.size() * (cuts.empty() ? Manner::kWhole : cuts.back()) / Manner::kWhole;
    if (upto <= open.written) {
      cuts.pop_back();
      open.write_timer = loop().After(open.manner.gap, [this] { Write(); });
      return;
    }
    const absl::StatusOr<size_t> taken =
        stream_->TryWrite(std::string_view(open.bytes).substr(open.written, upto - open.written));
    // Reading reports a failed connection, after the replies that have already arrived.
    if (!taken.ok()) return;
    if (*taken == 0) {
      return stream_->WaitWritable([this](absl::Status status) {
        if (status.ok()) Write();
      });
    }
    open.written += *taken;
  }
  if (open.manner.hangup == Hangup::kNone) return;
  open.write_timer = loop().After(open.manner.gap, [this] { HangUp(open_->manner.hangup); });
}

void Connection::Finish() {
  if (is_waiting()) Complete();
  client_->Await([this] { return !busy(); });
}

void Connection::HangUp(Hangup how) {
  if (!is_waiting() || stream_ == nullptr) return Close();
  open_->manner.hangup = how;
  if (open_->manner.hangup == Hangup::kHalfClose) {
    Trace("the client closes its sending side");
    open_->is_half_closed = true;
    return stream_->ShutdownWrite();
  }
  if (open_->manner.hangup == Hangup::kReset) stream_->Reset();
  Close();
}

void Connection::Read() {
  if (stream_ == nullptr || std::exchange(is_reading_, true)) return;
  stream_->Read(buffer_, [this](absl::StatusOr<size_t> bytes) {
    is_reading_ = false;
    if (!bytes.ok()) return End(std::string(bytes.status().message()), /*by_node=*/true);
    if (*bytes == 0) return End("the node has closed the connection", /*by_node=*/true);
    unparsed_.append(buffer_.data(), *bytes);
    if (state_ == State::kGreeting || !is_waiting() || !open_->is_deaf) Parse();
  });
}

void Connection::Parse() {
  std::string_view rest = unparsed_;
  while (!closed()) {
    model::Reply reply;
    const char* const begin = rest.data();
    const net::ParseStatus status = parser_.Next(rest, reply);
    if (on_frame_ && state_ == State::kReady) frame_.append(begin, rest.data());
    if (status == net::ParseStatus::kNeedMore) break;
    if (status == net::ParseStatus::kError) {
      shared_->Report(kRepliesMatchName, absl::StrCat("node ", node_.value(),
                                                      " sent invalid RESP: ", parser_.error()));
      return Close();
    }
    if (shared_->context.trace) Trace("receives " + ToString(reply).substr(0, kShownBytesMax));
    if (state_ == State::kGreeting) {
      if (IsError(reply, "")) return Close();
      state_ = State::kReady;
      Write();
    } else if (on_frame_) {
      if (is_waiting()) CheckOutcome(reply);
      on_frame_(std::exchange(frame_, {}));
    } else if (!on_push_ || !on_push_(reply)) {
      Take(std::move(reply));
    }
  }
  unparsed_.erase(0, unparsed_.size() - rest.size());
  Read();
}

void Connection::CheckOutcome(const model::Reply& reply) const {
  if (!IsPolite(open_->manner) || !IsPlannedOnlySince(shared_->cluster(), open_->began)) return;
  client_->tally(kPlannedStopName).Judged();
  // A command on several objects is not atomic, so any refusal may hit only some of its parts.
  if (FateOf(reply) == Fate::kUnknown && !IsError(reply, "UNKNOWN done in part"))
    shared_->Report(kPlannedStopName, "without any fault, a command was answered " + reply.text);
}

void Connection::Take(model::Reply reply) {
  const auto reject = [&](const char* oracle, const std::string& why) {
    shared_->Report(oracle,
                    absl::StrCat("node ", node_.value(), " sent client ", client_->number(),
                                 " the reply ", ToString(reply).substr(0, kShownBytesMax), why));
    Close();
  };
  if (!is_waiting()) return reject(kRepliesMatchName, " without a request");
  Open& open = *open_;
  const Query& query = open.queries[open.answers.size()];
  const Fate fate = FateOf(reply);
  open.has_failure |= fate != Fate::kOk;
  const bool is_checked = open.manner.is_dependent ? !open.has_failure : fate == Fate::kOk;
  if (is_checked && !HasShape(reply, query.shape)) {
    return reject(open.manner.oracle, " to " + Shown(query) + "; expected " + Shown(query.shape));
  }
  CheckOutcome(reply);
  open.answers.push_back({fate, std::move(reply)});
  if (open.answers.size() < open.queries.size()) return;
  // After a failure the connection may be left in a transaction, or with watched keys.
  const bool is_spoiled = open.manner.is_dependent && open.has_failure;
  if (is_spoiled || open.is_half_closed || open.written < open.ends.back()) return Close();
  Complete();
}

void Connection::End(const std::string& why, bool by_node) {
  if (closed()) return;
  Trace(why);
  state_ = State::kClosed;
  connecting_.reset();
  stream_.reset();
  if (!is_waiting()) return;
  Open& open = *open_;
  const bool was_drained =
      by_node && IsPolite(open.manner) && IsPlannedOnlySince(shared_->cluster(), open.began);
  for (size_t i = open.answers.size(); i < open.queries.size(); ++i) {
    const bool was_sent = open.written >= open.ends[i];
    open.answers.push_back({was_sent && !was_drained ? Fate::kUnknown : Fate::kNotDone});
  }
  Complete();
}

void Connection::Complete() {
  CancelTimers();
  open_->has_ended = true;
  open_->answers.resize(open_->queries.size());
  open_->deadline = loop().After({}, [this] {
    const std::unique_ptr<Open> ended = std::move(open_);
    answers_ = std::move(ended->answers);
    if (ended->done) ended->done(answers_);
    client_->Wake();  // This may destroy the connection.
  });
}

}  // namespace paxosstore::sim::resp
