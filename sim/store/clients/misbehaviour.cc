// The operations of clients that do not log in, send invalid bytes, or do not read their replies.
#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/reply_checks.h"

namespace paxosstore::sim::resp {
namespace {

constexpr uint64_t kMebibyte = 1 << 20;
// A node stops reading at 1 MiB of unread replies. The rest allows for the reply that crosses that
// limit, and for a write that is under way.
constexpr uint64_t kPausedBytesMax = 2 * kMebibyte;
constexpr Duration kFillTime = Milliseconds(100);

// Reports if `connection`'s node holds more than `bytes_max` for the client `name`. `before` are
// sent ahead of the question. Calls `then` afterwards.
void CheckOutput(Caller& caller, Connection& connection, Queries before, const std::string& name,
                 uint64_t bytes_max, std::function<void()> then) {
  before.push_back({{"CLIENT", "LIST"}, "$"});
  connection.Exchange(std::move(before), caller.GoodManner(),
                      [&caller, name, bytes_max, then](const Answers& answers) {
                        caller.shared().Report(
                            kBoundedMemoryName,
                            FindExcessOutput(answers.back().reply.text, name, bytes_max));
                        then();
                      });
}

// Asks for 4 MiB of replies and reads none for a while. The node has to pause the connection.
void StallReplies(Caller& caller, Connection& slow, const std::string& name) {
  const bool reads_later = caller.Details().Below(4) == 1;
  Manner manner = caller.GoodManner();
  manner.read_after = kFillTime * 3;
  slow.Exchange(Queries(64, {{"EVAL", "return string.rep(string.rep('x', 256), 256)", "0"}, "$"}),
                manner, [&caller](const Answers&) { caller.End(); });
  caller.After(kFillTime, [&caller, &slow, name, reads_later] {
    CheckOutput(caller, caller.Own(slow.node()), {}, name, kPausedBytesMax, [&slow, reads_later] {
      if (!reads_later) slow.Close();
    });
  });
}

// Subscribes to 64 patterns that match one channel, and does not read the 4 MiB that two messages
// then become. The node cannot pause the messages, so it has to close the connection.
void StallMessages(Caller& caller, Connection& slow, const std::string& name, uint64_t output_max) {
  Queries queries;
  for (int i = 0; i < 64; ++i)
    queries.push_back({{"PSUBSCRIBE", absl::StrCat(name, "[x", i, "]")}, "*3"});
  Manner manner = caller.GoodManner();
  manner.read_after = Seconds(2);
  slow.OnPush([](const model::Reply& reply) { return reply.items.size() == 4; });
  slow.Exchange(std::move(queries), manner, [&caller](const Answers&) { caller.End(); });
  caller.After(kFillTime, [&caller, &slow, name, output_max] {
    const Query publish = {{"PUBLISH", name + "x", std::string(32 << 10, '.')}, ":"};
    CheckOutput(caller, caller.Own(slow.node()), {publish, publish}, name, output_max,
                [&caller] { caller.End(); });
  });
}

}  // namespace

void RunLogin(Caller& caller, NodeId node) {
  const std::string& password = caller.shared().cluster().settings().password;
  // No client ever writes this key, so a scan reports it if it exists.
  const std::string key = absl::StrCat(kLedgerPrefix, "forbidden");
  const Words forbidden[] = {{"SET", key, "1"},
                             {"GET", key},
                             {"KEYS", "*"},
                             {"MULTI"},
                             {"HELLO", "3"},
                             {"SUBSCRIBE", key},
                             {"INFO"},
                             {"EVAL", "return 1", "0"},
                             {"CLUSTER", "DELIVER", key, "1"}};
  RandomStream random = caller.Details();
  Queries queries;
  const auto try_forbidden = [&] {
    queries.push_back({forbidden[random.Below(std::size(forbidden))], "-NOAUTH"});
  };
  if (password.empty()) {
    queries = {{{"AUTH", "wrong"}, "-ERR AUTH"}, {{"AUTH", "nobody", "wrong"}, "-WRONGPASS"}};
  } else {
    try_forbidden();
    const Words wrong[] = {{"AUTH", password + "x"},
                           {"AUTH", "nobody", password},
                           {"AUTH", "(node)", password},
                           {"HELLO", "3", "AUTH", "default", "x" + password}};
    if (random.Below(2) == 1)
      queries.push_back({wrong[random.Below(std::size(wrong))], "-WRONGPASS"});
    try_forbidden();
    queries.push_back({{"AUTH", "default", password}, "+OK"});
    queries.push_back({{"ACL", "WHOAMI"}, "$default"});
    queries.push_back({{"RESET"}, "+RESET"});
    try_forbidden();
  }
  Manner manner = caller.AnyManner();
  manner.is_dependent = true;
  manner.oracle = kLoginFirstName;
  caller.Own(node, Greeting::kNone)
      .Exchange(std::move(queries), manner,
                [&caller, node](const Answers&) { RunLimitedUser(caller, node); });
}

void RunGarbage(Caller& caller, NodeId node) {
  RandomStream random = caller.Details();
  const std::string invalid[] = {"*x\r\n",
                                 "*99999999999\r\n",
                                 "*1\r\n:1\r\n",
                                 "*1\r\n$-5\r\n",
                                 "*2\r\n$4\r\nECHO\r\n$99999999999\r\n",
                                 "ECHO \"open\r\n",
                                 "ECHO 'a'b\r\n",
                                 "*1\r\n$x\r\n"};
  const std::string endless[] = {"", "*", "*1\r\n$"};
  Query query = {{}, "-ERR Protocol error", invalid[random.Below(std::size(invalid))]};
  const uint64_t form = random.Below(16);
  if (form == 1) query.raw = endless[random.Below(std::size(endless))] + std::string(70'000, '1');
  // A node closes the connection of a web browser without a reply, so no reply fits this shape.
  if (form == 2) query = {{}, "+no reply", "POST / HTTP/1.1\r\nHost: node\r\n\r\nPING\r\n"};
  if (form == 3) {
    query = {{}, "-", "?"};
    for (uint64_t i = random.Below(100); i > 0; --i)
      query.raw += static_cast<char>(11 + random.Below(245));
    query.raw += "\r\n";
  }
  Connection& connection =
      random.Below(2) == 0 ? caller.Own(node) : caller.Own(node, Greeting::kNone);
  connection.Exchange({{{"PING"}, "+PONG|-NOAUTH"}, query}, caller.AnyManner(),
                      [&caller](const Answers&) { caller.End(); });
}

void RunSlowReader(Caller& caller, NodeId node) {
  const std::string name = "resp:slow:" + caller.Unique();
  Connection& slow = caller.Own(node);
  slow.Exchange({{{"CLIENT", "SETNAME", name}, "+OK"}}, caller.GoodManner(),
                [&caller, &slow, name](const Answers& answers) {
                  if (!answers[0].ok() || slow.closed()) return caller.End();
                  const uint64_t output_max = caller.shared().cluster().settings().output_max;
                  const bool can_exceed = output_max > 0 && output_max <= 2 * kMebibyte;
                  if (can_exceed && caller.Details().Below(2) == 1)
                    return StallMessages(caller, slow, name, output_max);
                  StallReplies(caller, slow, name);
                });
}

}  // namespace paxosstore::sim::resp
