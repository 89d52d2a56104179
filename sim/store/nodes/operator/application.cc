#include "sim/store/nodes/operator/application.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "core/replica/context/shard_options.h"
#include "net/client/resp_client.h"
#include "net/client/tls_client_system.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(kClientLibraryName, "the C++ client is truthful",
               "StoreClient executes a command at most once, retries it at other nodes, and "
               "reports its outcome correctly.");

// Calls `use` with a local port that answers one connection with `replies`, whatever it is asked.
void WithFixedReplies(OperatorDesk& desk, const std::string& replies,
                      absl::FunctionRef<void(uint16_t port)> use) {
  std::optional<uint16_t> port;
  bool is_needed = true, has_ended = false;
  const std::unique_ptr<Thread> server = desk.system().StartThread([&] {
    const std::unique_ptr<EventLoop> loop = desk.system().NewLoop();
    std::unique_ptr<Listener> listener = loop->streams().Listen("0.0.0.0", 0).value();
    port = listener->port();
    std::unique_ptr<Stream> stream;
    while (is_needed && (stream = listener->TryAccept()) == nullptr) desk.Sleep(Milliseconds(1));
    listener.reset();
    for (std::string_view rest = replies; is_needed && !rest.empty(); desk.Sleep(Milliseconds(1)))
      rest.remove_prefix(stream->TryWrite(rest).value_or(rest.size()));
    desk.WaitUntil([&] { return !is_needed; }, paxsim::kForever);
    has_ended = true;
  });
  desk.WaitUntil([&] { return port.has_value(); }, paxsim::kForever);
  use(*port);
  is_needed = false;
  // A fiber that is blocked in the thread's destructor could not be unwound.
  desk.WaitUntil([&] { return has_ended; }, paxsim::kForever);
}

// Each request increments a field of its own in one hash, so the field counts its executions.
class Application {
 public:
  Application(OperatorDesk& desk, System& system, const StoreClientOptions& options)
      : desk_(desk), system_(system), options_(options) {}

  void Run() {
    for (int clients = 0; clients < 4; ++clients) RunClient();
    for (int clients = 0; clients < 2; ++clients) StartAtRefusingNode();
    SendToDeadPort();
    SendInvalidRequest();
    ReadCounts();
    UseRespClient();
  }

 private:
  using Outcome = absl::StatusOr<model::Reply>;

  static bool IsErrorReply(const Outcome& outcome, std::string_view code = "") {
    return outcome.ok() && outcome->kind == model::Reply::Kind::kError &&
           outcome->text.starts_with(code);
  }

  void Require(bool holds, const std::string& request, const Outcome& outcome) {
    cluster_.tally(kClientLibraryName).Judged();
    if (holds) return;
    cluster_.judge().Fail(kClientLibraryName,
                          request + " on " + key_ + " ends with " +
                              (outcome.ok() ? ToString(*outcome) : outcome.status().ToString()));
  }

  // Returns true if nothing but the client's own options can make a request fail.
  bool IsUndisturbed() {
    return cluster_.tally(kClientLibraryName + std::string(": success"))
        .JudgedUnless(!is_calm_ || !NothingHinders(cluster_, start_),
                      "a fault, load or an old version may hinder the request");
  }

  // Sends requests until one has no reply, because the requests of a client may not overlap.
  void RunClient() {
    StoreClientOptions options = options_;
    // A single node has to redirect the client, and nothing listens at port 1.
    if (random_.Below(2) == 0) options.nodes = {options.nodes[random_.Below(options.nodes.size())]};
    if (random_.Below(2) == 0)
      options.nodes.insert(options.nodes.begin(), {options.nodes[0].host, 1});
    const bool is_impatient = latency_ > Duration() && random_.Below(2) == 0;
    if (is_impatient) {
      if (random_.Below(4) == 0) options.nodes.resize(1);
      options.timeout = random_.Between(latency_ / 4, latency_);
      options.attempts_max = static_cast<uint32_t>(1 + random_.Below(5));
    }
    StoreClient client(system_, options);
    for (int requests = 0; requests < 4 && Increment(client, is_impatient);) ++requests;
  }

  // The first node of this client refuses the connection or the request, or does not speak RESP.
  // Real nodes are in these states too briefly for the application to meet them.
  void StartAtRefusingNode() {
    constexpr const char* kOfConnection[] = {"-OVERLOADED", "-LOADING",
                                             "-ERR max number of clients reached", "HTTP/1.1 400"};
    constexpr const char* kOfRequest[] = {"-OVERLOADED", "-LOADING", "-CLUSTERDOWN", "-MOVED 1 x"};
    if (!is_calm_ || cluster_.options().server.tls != "off") return;
    std::string replies;
    const char* refusal = kOfConnection[random_.Below(std::size(kOfConnection))];
    if (random_.Below(2) == 0) {
      replies = absl::StrCat(options_.password.empty() ? ":" : "+OK\r\n:",
                             StoreClient(system_, options_).next().token, "\r\n");
      refusal = kOfRequest[random_.Below(std::size(kOfRequest))];
    }
    for (int commands = 0; commands < 6; ++commands) absl::StrAppend(&replies, refusal, "\r\n");
    WithFixedReplies(desk_, replies, [&](uint16_t port) {
      StoreClientOptions options = options_;
      options.nodes.insert(options.nodes.begin(), {"127.0.0.1", port});
      StoreClient client(system_, options);
      Increment(client, /*is_impatient=*/false);
    });
  }

  // A client that reaches no node pauses between its attempts, and knows that nothing was done.
  void SendToDeadPort() {
    StoreClientOptions options = options_;
    options.nodes = {{"127.0.0.1", 1}};
    options.attempts_max = static_cast<uint32_t>(1 + random_.Below(3));
    options.pause = Milliseconds(100);
    const Instant sent = cluster_.now();
    const Outcome outcome = StoreClient(system_, options).Do({"DEL", key_});
    const int64_t pauses = (cluster_.now() - sent).ns / options.pause.ns;
    Require(absl::IsUnavailable(outcome.status()) && pauses + 1 == options.attempts_max,
            absl::StrCat("after ", pauses, " pauses, a request at a dead port"), outcome);
  }

  // Returns true if the request has got its reply.
  bool Increment(StoreClient& client, bool is_impatient) {
    const std::string field = std::to_string(++requests_);
    std::vector<CommandWords> commands = {{"HINCRBY", key_, field, "1"}};
    if (random_.Below(2) == 0) commands.push_back({"HEXISTS", key_, field});
    const model::Reply right =
        model::Reply::Array(std::vector(commands.size(), model::Reply::Integer(1)));
    const auto judge = [&](const Outcome& outcome, bool must_succeed) {
      const bool is_done = outcome.ok() && *outcome == right;
      const bool is_refused = absl::IsUnavailable(outcome.status()) || IsErrorReply(outcome, "ERR");
      const bool may_fail = !must_succeed || !IsUndisturbed();
      Require(is_done || (may_fail && (is_refused || absl::IsUnknown(outcome.status()))),
              "request " + field, outcome);
      if (is_done || is_refused) is_done_[field] = is_done;
      return is_done;
    };
    std::optional<StoreClient::Name> name;
    if (random_.Below(2) == 0) name = client.next();
    if (name.has_value() && random_.Below(2) == 0) client.next();
    MaybeOutdateTokens();
    const Instant sent = cluster_.now();
    const bool is_done = judge(client.DoAll(commands), !is_impatient && !(name && has_forgotten_));
    if (is_done && !is_impatient) latency_ = cluster_.now() - sent;
    if (!name.has_value()) return is_done;
    // Another process finishes the request, which may execute it although it was refused before.
    if (!is_done) is_done_.erase(field);
    MaybeOutdateTokens();
    const Outcome finished = StoreClient(system_, options_).Finish(*name, commands);
    Require(!absl::IsUnavailable(finished.status()), "Finish of request " + field, finished);
    if (!IsErrorReply(finished, "ERR")) judge(finished, !has_forgotten_ && !is_impatient);
    return is_done;
  }

  // Sometimes lets so many other clients write that the object forgets all earlier requests. Their
  // token lies half a second in the future, so that even a fresh one is too old.
  void MaybeOutdateTokens() {
    if (has_forgotten_ || random_.Below(16) != 0) return;
    const Endpoint address = cluster_.status().AddressOf(DrawMember(desk_));
    const std::vector<model::Reply> token = Ask(desk_, address, {CommandWords{"CLIENT", "TOKEN"}});
    if (token.empty() || token[0].integer == 0) return;
    has_forgotten_ = true;
    std::vector<CommandWords> commands;
    for (uint32_t other = 0; other <= ShardOptions().request_window; ++other) {
      commands.push_back({"CLIENT", "ONCE", absl::StrCat(start_.ns + other + 1), "1",
                          absl::StrCat(token[0].integer + 500'000)});
      commands.push_back({"HINCRBY", key_, "others", "1"});
    }
    Ask(desk_, address, commands);
  }

  void SendInvalidRequest() {
    StoreClientOptions options = options_;
    const bool has_wrong_password = !options.password.empty() && random_.Below(2) == 0;
    if (has_wrong_password) (random_.Below(2) == 0 ? options.password : options.user) += "?";
    StoreClient client(system_, options);
    const bool has_wrong_database = random_.Below(2) == 0;
    if (has_wrong_database) client.Select(99);
    std::vector<CommandWords> commands = {{"HINCRBY", key_, "invalid", "1"}};
    if (!has_wrong_password && !has_wrong_database) commands.push_back({"HINCRBY"});
    if (random_.Below(4) == 0) commands = {{"HINCRBY", key_, "invalid", "x"}};
    const Outcome outcome = client.DoAll(commands);
    Require(IsErrorReply(outcome, has_wrong_password ? "WRONGPASS" : "ERR") ||
                (!IsUndisturbed() && (!outcome.ok() || IsErrorReply(outcome))),
            "an invalid request", outcome);
    is_done_["invalid"] = false;
    if (!has_wrong_password && !has_wrong_database) return;
    // A refusal of the connection says nothing about earlier attempts of the request.
    if (has_wrong_password && random_.Below(2) == 0) options.password.clear();
    StoreClient successor(system_, options);
    if (has_wrong_database) successor.Select(99);
    const Outcome finished = successor.Finish({1, 1}, {{"HINCRBY", key_, "invalid", "1"}});
    Require(absl::IsUnknown(finished.status()), "Finish on a refused connection", finished);
  }

  void ReadCounts() {
    CommandWords read = {"HMGET", key_};
    std::vector<model::Reply> counts;
    for (const auto& [field, is_done] : is_done_) {
      read.push_back(field);
      counts.push_back(is_done ? model::Reply::Bulk("1") : model::Reply::Null());
    }
    const model::Reply right = model::Reply::Array(counts);
    StoreClient client(system_, options_);
    if (IsUndisturbed()) {
      client.Select(9);
      const Outcome exists = client.Do({"EXISTS", key_});
      Require(exists.ok() && *exists == model::Reply::Integer(0), "EXISTS in another database",
              exists);
      client.Select(0);
    }
    const Outcome outcome = client.Do(read);
    if ((outcome.ok() && !IsErrorReply(outcome)) || IsUndisturbed())
      Require(outcome.ok() && *outcome == right, "the read of the counts " + ToString(right),
              outcome);
  }

  // RespClient must return the replies and notice the end of the connection with both parsers.
  void UseRespClient() {
    using Version = net::RespClient::Version;
    const std::string text(random_.Below(3000), 'x');
    for (const Version version : {Version::kResp2, Version::kResp3}) {
      net::RespClient wire(system_, options_.nodes[0].host, kClientPort, Seconds(2), version);
      if (!options_.password.empty() &&
          wire.Call({"AUTH", options_.password}) != model::Reply::Ok())
        continue;
      if (version == Version::kResp3) wire.Call({"HELLO", "3"});
      wire.Send({"ECHO", text});
      wire.Send({"QUIT"});
      std::vector<model::Reply> replies;
      while (const auto reply = replies.size() < 3 ? wire.Read() : std::nullopt)
        replies.push_back(*reply);
      const bool is_right = replies == std::vector{model::Reply::Bulk(text), model::Reply::Ok()} &&
                            !wire.ok() && !wire.stream().timed_out();
      if (IsUndisturbed()) Require(is_right, "ECHO and QUIT", model::Reply::Array(replies));
    }
  }

  OperatorDesk& desk_;
  NodeCluster& cluster_ = desk_.cluster();
  System& system_;
  const StoreClientOptions options_;
  const Instant start_ = cluster_.now();
  // Until the faults end, other clients may overload the nodes. An old version or a wrong clock may
  // refuse tokens.
  const bool is_calm_ = desk_.healed() && cluster_.world().old_data_format == 0 &&
                        cluster_.status().ClockErrorMax().has_value();
  RandomStream random_ = desk_.Draw("operator's application");
  const std::string key_ = "op:application:" + std::to_string(start_.ns);
  uint32_t requests_ = 0;
  Duration latency_;  // the time that the last patient request took
  // Whether the object may refuse a token as too old.
  bool has_forgotten_ = cluster_.world().shard->request_window < ShardOptions().request_window;
  std::map<std::string, bool> is_done_;  // the known outcomes of requests, by their fields
};

}  // namespace

void WithClientOptions(OperatorDesk& desk,
                       const std::function<void(System&, const StoreClientOptions&)>& use) {
  NodeCluster& cluster = desk.cluster();
  net::TlsClientSystem system(&desk.system());
  if (cluster.options().server.tls != "off") {
    CHECK(ReplaceFile(system.files(), "/ca.crt", kBothCas).ok());
    CHECK(system.EnableTls("/ca.crt").ok());
  }
  StoreClientOptions options;
  for (const NodeId node : cluster.status().settled_members())
    options.nodes.push_back({cluster.status().AddressOf(node).address, kClientPort});
  options.password = cluster.options().server.password;
  // A node answers UNKNOWN only after its own time-out.
  options.timeout = cluster.world().shard->request_timeout + Seconds(2);
  options.attempts_max = 8;
  options.pause = Milliseconds(10);
  use(system, options);
}

void RunApplication(OperatorDesk& desk) {
  WithClientOptions(desk, [&](System& system, const StoreClientOptions& options) {
    Application(desk, system, options).Run();
  });
}

}  // namespace paxosstore::sim
