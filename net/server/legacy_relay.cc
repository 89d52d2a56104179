#include "net/server/legacy_relay.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "net/resp/request_writer.h"

namespace paxosstore::net {
namespace {

constexpr Duration kRedialAfter = Milliseconds(100);

void AppendCommand(const std::vector<std::string>& argv, std::string& out) {
  AppendRequest(argv, out);
}

}  // namespace

LegacyRelay::LegacyRelay(EventLoop* loop, const Users& users, Hooks hooks)
    : loop_(loop), hooks_(std::move(hooks)) {
  if (users.needed())
    AppendCommand({"AUTH", std::string(Users::kNode), users.node_password()}, login_);
}

LegacyRelay::~LegacyRelay() { loop_->Cancel(rest_); }

void LegacyRelay::Send(const NodeFacts::Peer& peer, const RelaySegment& segment) {
  peer_ = peer;
  const Inbox::Received received = inbox_.Receive(segment);
  if (received.gap) hooks_.lost("it was stalled or not connected for too long");
  for (const auto& [kind, channel, message] : received.publications)
    AppendCommand({"CLUSTER", "DELIVER", channel, message}, waiting_);
  unanswered_ += std::ssize(received.publications);
  received_ = received.ack;
  Proceed();
}

void LegacyRelay::Proceed() {
  if (waiting_.empty()) return hooks_.acked(received_);
  if (state_ == State::kIdle) return Dial();
  if (state_ == State::kUp && !waiting_writable_) Write();
}

void LegacyRelay::Dial() {
  state_ = State::kDialling;
  if (IsNumericAddress(peer_.host)) return Connect(peer_.host);
  dialling_ =
      loop_->streams().LookUp(peer_.host, [this](absl::StatusOr<std::vector<std::string>> found) {
        if (!found.ok()) return Fail("cannot resolve " + peer_.host);
        Connect(found->front());
      });
}

void LegacyRelay::Connect(const std::string& address) {
  auto connected = [this](absl::StatusOr<std::unique_ptr<Stream>> stream) {
    if (!stream.ok())
      return Fail("cannot connect to its client port: " + std::string(stream.status().message()));
    stream_ = *std::move(stream);
    state_ = State::kUp;
    waiting_.insert(0, login_);
    if (!login_.empty()) ++unanswered_;
    Read();
    Proceed();
  };
  dialling_ = loop_->streams().Connect({address, peer_.port}, std::move(connected));
}

void LegacyRelay::Write() {
  const absl::StatusOr<size_t> written = stream_->TryWrite(waiting_);
  if (!written.ok()) return Fail(std::string(written.status().message()));
  waiting_.erase(0, *written);
  if (waiting_.empty()) return hooks_.acked(received_);
  waiting_writable_ = true;
  stream_->WaitWritable([this](absl::Status status) {
    waiting_writable_ = false;
    if (!status.ok()) return Fail(std::string(status.message()));
    Proceed();
  });
}

// Each reply is one line: OK, a count, or an error. Only an error contains a minus sign.
void LegacyRelay::Read() {
  stream_->Read(replies_, [this](absl::StatusOr<size_t> bytes) {
    if (!bytes.ok()) return Fail(std::string(bytes.status().message()));
    if (*bytes == 0) return Fail("it has closed the connection");
    std::string_view replies(replies_.data(), *bytes);
    if (const size_t minus = replies.find('-'); minus != std::string_view::npos) {
      replies.remove_prefix(minus + 1);
      return Fail("it answers " + std::string(replies.substr(0, replies.find('\r'))));
    }
    unanswered_ -= std::ranges::count(replies, '\n');
    Read();
  });
}

void LegacyRelay::Fail(const std::string& reason) {
  state_ = State::kResting;
  stream_.reset();
  waiting_writable_ = false;
  waiting_.clear();
  if (std::exchange(unanswered_, 0) > 0) hooks_.lost(reason);
  hooks_.acked(received_);
  rest_ = loop_->After(kRedialAfter, [this] {
    state_ = State::kIdle;
    Proceed();
  });
}

}  // namespace paxosstore::net
