// The operations of clients that do not log in, exceed the rights of their user, or flood a node.
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

ORACLE_PROMISE(kUserLimitsName, "users stay within their rights",
               "A user can do what its role and its key prefixes allow, and nothing else.");
ORACLE_PROMISE(kFloodIsHarmlessName, "a flood keeps no client out",
               "Connections that never log in do not keep out a client that has the password.");

// A node keeps this many connections that have not logged in.
constexpr uint64_t kUnauthenticatedMax = 1024;
// A node may delay a new connection for half a second, and pause one for a second before a login.
constexpr Duration kFloodTimeout = Seconds(4);
constexpr char kCallsItsArguments[] = "return redis.call(unpack(ARGV))";

// `own` and `foreign` are keys of one object, and neither exists.
Queries AttemptsOfTenant(const std::string& own, const std::string& foreign) {
  return {{{"EXISTS", own}, ":0"},
          {{"DEL", own}, ":0"},
          {{"EVAL", kCallsItsArguments, "1", own, "DEL", own}, ":0"},
          {{"EVAL", kCallsItsArguments, "1", own, "GET", foreign}, "-NOPERM"},
          {{"EVAL", kCallsItsArguments, "1", own, "SET", foreign, "1"}, "-NOPERM"},
          {{"MSET", own, "1", foreign, "1"}, "-NOPERM"},
          {{"SORT", own, "GET", foreign + "*"}, "-NOPERM"},
          {{"KEYS", "*"}, "-NOPERM"},
          {{"SUBSCRIBE", foreign}, "-NOPERM"},
          {{"CLUSTER", "BACKUP", "0"}, "-NOPERM"},
          {{"FLUSHALL"}, "-NOPERM"}};
}

Queries AttemptsOfReader(const std::string& key) {
  return {{{"EXISTS", key}, ":0"},
          {{"EVAL", kCallsItsArguments, "1", key, "EXISTS", key}, ":0"},
          {{"EVAL", kCallsItsArguments, "1", key, "SET", key, "1"}, "-ERR Write commands"},
          {{"SET", key, "1"}, "-NOPERM"},
          {{"PUBLISH", key, "1"}, "-NOPERM"},
          {{"CONFIG", "GET", "*"}, "-NOPERM"}};
}

// Sends `queries` on a new connection that has not logged in. `oracle` reports a wrong reply.
void TryLogins(RespClient& client, NodeId node, Queries queries, const char* oracle) {
  Manner manner = client.AnyManner();
  manner.is_dependent = true;
  manner.oracle = oracle;
  client.Own(node, Greeting::kNone).Exchange(std::move(queries), manner);
}

void RunLimitedUser(RespClient& client, NodeId node) {
  const ServerSettings& settings = client.cluster().settings();
  if (settings.password.empty() || !settings.has_limited_users) return;
  RandomStream random = client.Details();
  const std::string tag = absl::StrCat("{resp:limits", random.Below(4), "}");
  // No client may write the foreign key, so a scan reports it if it exists.
  const std::string own = kTenantPrefix + tag, foreign = kLedgerPrefix + tag;
  Queries queries;
  // The second login changes the user in the middle of the pipeline.
  for (int login = 0; login < 2; ++login) {
    const bool is_tenant = random.Below(3) != 0;
    queries.push_back({{"AUTH", is_tenant ? kTenantUser : kReaderUser, settings.password}, "+OK"});
    const Queries attempts = is_tenant ? AttemptsOfTenant(own, foreign) : AttemptsOfReader(foreign);
    for (int i = 0; i < 3; ++i) queries.push_back(attempts[random.Below(attempts.size())]);
  }
  TryLogins(client, node, std::move(queries), kUserLimitsName);
}

// Opens many connections that never log in, and waits for their replies. Returns the one that the
// node has answered last and kept open, or null.
Connection* Flood(RespClient& client, NodeId node) {
  const ServerSettings& settings = client.cluster().settings();
  const bool has_password = !settings.password.empty();
  Connection* intruder = nullptr;
  RandomStream random = client.Details();
  // Few floods are large, because each connection costs many events.
  const bool is_large = has_password && client.number() == 1 && random.Below(16) == 1;
  uint64_t open = (is_large ? kUnauthenticatedMax : settings.clients_max) + 8 + random.Below(24);
  const Query noise = {{"x"}, has_password ? "-NOAUTH" : "-ERR unknown"};
  const Queries forms[] = {{noise}, {{{"AUTH", "nobody", "x"}, "-WRONGPASS"}}, Queries(40, noise)};
  for (uint64_t i = 0; i < open; ++i) {
    Connection& connection = client.Own(node, Greeting::kNone);
    Manner manner = client.AnyManner();
    manner.oracle = kLoginFirstName;
    const Queries& form = forms[random.Below(is_large ? 1 : std::size(forms))];
    connection.Start(form, manner, [&, own = &connection](const Answers& answers) {
      if (answers.back().ok() && !own->closed()) intruder = own;
      --open;
    });
  }
  client.Await([&] { return open == 0; });
  return intruder;
}

// Opens many connections that never log in, and checks that a client with the right password is
// still admitted (docs/OPERATIONS.md).
void RunFlood(RespClient& client, NodeId node) {
  const ClusterFacts& cluster = client.cluster();
  const ServerSettings& settings = cluster.settings();
  const auto is_undisturbed = [&, was_member = cluster.IsSettledMember(node),
                               began = client.now()] {
    return was_member && cluster.IsSettledMember(node) && cluster.QuietSince(began);
  };
  const auto ask = [&](Connection& connection, const Query& query) -> Answer {
    Manner manner = client.GoodManner();
    manner.timeout = kFloodTimeout;
    manner.oracle = kLoginFirstName;
    return connection.Exchange({query}, manner)[0];
  };
  const auto fail = [&](const std::string& what) {
    client.Report(kFloodIsHarmlessName,
                  absl::StrCat("after a flood, node ", node.value(), " ", what));
  };
  const bool has_password = !settings.password.empty();
  Connection& bystander = client.Own(node);
  if (!ask(bystander, {{"PING"}, "+PONG"}).ok()) return;
  Connection* const intruder = Flood(client, node);
  const Answer login = ask(client.Own(node, Greeting::kNone),
                           {{"AUTH", "default", has_password ? settings.password : "any"}, "+OK"});
  if (!login.ok() && settings.clients_max == 0 && is_undisturbed())
    return fail("has not let in a client with the right password: " + ToString(login.reply));
  if (has_password && intruder != nullptr && IsError(login.reply, "ERR max number of clients")) {
    if (ask(*intruder, {{"PING"}, "-NOAUTH"}).ok())
      fail("has refused a client at clients_max, but keeps a connection that has not logged in");
    return;
  }
  const Answer pong = ask(bystander, {{"PING"}, "+PONG"});
  if (!pong.ok() && settings.idle_timeout == Duration() && is_undisturbed())
    fail("no longer answers a client that had logged in: " + ToString(pong.reply));
}

}  // namespace

void RunLogin(RespClient& client, NodeId node) {
  if (client.Details().Below(2) == 1) return RunFlood(client, node);
  const std::string& password = client.cluster().settings().password;
  // No client ever writes this key, so a scan reports it if it exists.
  const std::string key = absl::StrCat(kLedgerPrefix, "forbidden");
  const Words forbidden[] = {
      {"SET", key, "1"},    {"GET", key},       {"KEYS", "*"}, {"MULTI"},
      {"HELLO", "3"},       {"SUBSCRIBE", key}, {"INFO"},      {"EVAL", "return 1", "0"},
      {"PUBLISH", key, "1"}};
  RandomStream random = client.Details();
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
                           {"HELLO", "3", "AUTH", "default", "x" + password}};
    if (random.Below(2) == 1)
      queries.push_back({wrong[random.Below(std::size(wrong))], "-WRONGPASS"});
    try_forbidden();
    queries.push_back({{"AUTH", "default", password}, "+OK"});
    queries.push_back({{"ACL", "WHOAMI"}, "$default"});
    queries.push_back({{"RESET"}, "+RESET"});
    try_forbidden();
  }
  TryLogins(client, node, std::move(queries), kLoginFirstName);
  RunLimitedUser(client, node);
}

}  // namespace paxosstore::sim::resp
