// A flood of connections that never log in, and the oracle that it keeps no other client out
// (docs/OPERATIONS.md, the budget of connections that have not logged in).
#include <memory>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/replies.h"

namespace paxosstore::sim::resp {
namespace {

// A node keeps this many connections that have not logged in.
constexpr uint64_t kUnauthenticatedMax = 1024;
// A node may delay a new connection for half a second, and pause one for a second before a login.
constexpr Duration kFloodTimeout = Seconds(4);

struct Flood : std::enable_shared_from_this<Flood> {
  Flood(Caller& of, NodeId at)
      : caller(of),
        cluster(of.shared().cluster()),
        has_password(!cluster.settings().password.empty()),
        node(at),
        was_member(cluster.IsSettledMember(at)),
        began(cluster.Now()),
        bystander(of.Own(at)) {}

  // Sends `query`, and continues with the step `then`.
  void Ask(Connection& connection, Query query, void (Flood::*then)(const Answer&)) {
    Manner manner = caller.GoodManner();
    manner.timeout = kFloodTimeout;
    manner.oracle = kLoginFirstName;
    connection.Exchange(
        {std::move(query)}, manner,
        [self = shared_from_this(), then](const Answers& answers) { (*self.*then)(answers[0]); });
  }

  void Begin(const Answer& to_bystander) {
    if (!to_bystander.ok()) return caller.End();
    RandomStream random = caller.Details();
    // Few floods are large, because each connection costs many events.
    const bool is_large = has_password && caller.number() == 1 && random.Below(16) == 1;
    open = (is_large ? kUnauthenticatedMax : cluster.settings().clients_max) + 8 + random.Below(24);
    const Query noise = {{"x"}, has_password ? "-NOAUTH" : "-ERR unknown"};
    const Queries forms[] = {
        {noise}, {{{"AUTH", "nobody", "x"}, "-WRONGPASS"}}, Queries(40, noise)};
    for (uint64_t i = 0; i < open; ++i) {
      Connection& connection = caller.Own(node, Greeting::kNone);
      Manner manner = caller.AnyManner();
      manner.oracle = kLoginFirstName;
      connection.Exchange(forms[random.Below(is_large ? 1 : std::size(forms))], manner,
                          [self = shared_from_this(), &connection](const Answers& answers) {
                            if (answers.back().ok() && !connection.closed())
                              self->intruder = &connection;
                            if (--self->open == 0) self->LogIn();
                          });
    }
  }

  void LogIn() {
    const std::string password = has_password ? cluster.settings().password : "any";
    Ask(caller.Own(node, Greeting::kNone), {{"AUTH", "default", password}, "+OK"}, &Flood::OnLogin);
  }

  void OnLogin(const Answer& answer) {
    if (!answer.ok() && cluster.settings().clients_max == 0 && IsUndisturbed())
      return Fail("has not let in a client with the right password: " + ToString(answer.reply));
    if (has_password && intruder != nullptr && IsError(answer.reply, "ERR max number of clients"))
      return Ask(*intruder, {{"PING"}, "-NOAUTH"}, &Flood::OnIntruder);
    Ask(bystander, {{"PING"}, "+PONG"}, &Flood::OnBystander);
  }

  void OnIntruder(const Answer& answer) {
    if (!answer.ok()) return caller.End();
    Fail("has refused a client at clients_max, but keeps a connection that has not logged in");
  }

  void OnBystander(const Answer& answer) {
    if (answer.ok() || cluster.settings().idle_timeout != Duration() || !IsUndisturbed())
      return caller.End();
    Fail("no longer answers a client that had logged in: " + ToString(answer.reply));
  }

  bool IsUndisturbed() const {
    return was_member && cluster.IsSettledMember(node) && cluster.QuietSince(began);
  }

  void Fail(const std::string& what) {
    caller.shared().Report(kFloodIsHarmlessName,
                           absl::StrCat("after a flood, node ", node.value(), " ", what));
    caller.End();
  }

  Caller& caller;
  const ClusterFacts& cluster;
  const bool has_password;
  const NodeId node;
  const bool was_member;
  const Instant began;
  Connection& bystander;           // a connection that has logged in before the flood
  Connection* intruder = nullptr;  // the connection of the flood that the node has answered last
  uint64_t open = 0;               // the number of the flood's exchanges that have not ended
};

}  // namespace

void RunFlood(Caller& caller, NodeId node) {
  const auto flood = std::make_shared<Flood>(caller, node);
  flood->Ask(flood->bystander, {{"PING"}, "+PONG"}, &Flood::Begin);
}

}  // namespace paxosstore::sim::resp
