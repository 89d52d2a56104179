// A flood of connections that never log in.
#include <algorithm>
#include <string>

#include "absl/strings/str_cat.h"
#include "core/base/threshold.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

ORACLE_PROMISE(kFloodIsHarmlessName, "a flood keeps no client out",
               "Connections that never log in do not keep out a client that has the password.");

// A node keeps this many connections that have not logged in.
constexpr uint64_t kUnauthenticatedMax = 1024;
// A node may delay a new connection for half a second, and pause one for a second before a login.
constexpr Duration kFloodTimeout = Seconds(4);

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
  // A node accepts this many connections without a login in half a second, and a faster flood
  // delays all clients (docs/OPERATIONS.md). So the floods of all clients must fit into
  // kFloodTimeout.
  const auto places = THRESHOLD(kPendingLogins, kUnauthenticatedMax);
  if (places.is_lowered() && settings.clients_max == 0)
    open = std::min(open, 6 * places.value() / client.spec().clients);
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

}  // namespace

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
  client.tally(kFloodIsHarmlessName).JudgedUnless(!is_undisturbed(), "the cluster is not quiet");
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
  if (settings.clients_max == 0) return;
  // The loops of a node list their connections at different times, so a few more may be shown.
  const auto listed =
      std::ranges::count(ask(bystander, {{"CLIENT", "LIST"}, "$"}).reply.text, '\n');
  if (listed > settings.clients_max + 4 && is_undisturbed())
    fail(absl::StrCat("has ", listed, " connections, more than clients_max"));
}

}  // namespace paxosstore::sim::resp
