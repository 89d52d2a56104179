#include "sim/store/clients/resp/audit.h"

#include <algorithm>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "core/base/threshold.h"
#include "sim/store/clients/resp/connection_model.h"

namespace paxosstore::sim::resp {

ORACLE_PROMISE(kAuditName, "statistics and limits are exact",
               "If a node has only one client, its statistics show what that client has done, and "
               "its limits apply where the documents say.");

InfoNumbers ParseInfoNumbers(const std::string& text) {
  using Halves = std::pair<std::string, std::string>;
  InfoNumbers numbers;
  for (const absl::string_view line : absl::StrSplit(text, "\r\n")) {
    const Halves field = absl::StrSplit(line, ':');
    for (const absl::string_view item : absl::StrSplit(field.second, ',')) {
      const Halves part = absl::StrSplit(item, '=');
      int64_t number = 0;
      if (absl::SimpleAtoi(item, &number)) numbers[field.first] = number;
      if (absl::SimpleAtoi(part.second, &number)) numbers[field.first + "." + part.first] = number;
    }
  }
  return numbers;
}

Auditor::Auditor(RespClient* of, NodeId at) : client(*of), node(at) {
  for (const NodeId id : client.cluster().Nodes()) {
    if (id != node && client.cluster().IsSettledMember(id)) peers.push_back(id);
  }
}

void Auditor::ClearNode() {
  // A fault excuses a missing reply, but the node keeps the connection until it has one.
  const auto count_unfinished = [this] {
    const Words lines = absl::StrSplit(Ask({{"CLIENT", "LIST"}, "$"}).text, '\n');
    return std::ranges::count_if(lines, [](const std::string& line) {
      // A finished command is listed too if the unsent replies exceed one write.
      const char* const much =
          IS_LOWERED(kReplyWriteBytes) ? "* omem=[1-9][0-9]*" : "* omem=??????* events=*";
      return FitsPattern(line, "* idle=[1-9]* flags=[NP] * in-flight=[1-9]*") &&
             !FitsPattern(line, much);
    });
  };
  AwaitEqual(count_unfinished, 0, "the number of connections with old, unfinished commands");
  Exchange(main, {{{"CONFIG", "SET", "timeout", "0", "maxclients", "100"}, "+OK"},
                  {{"CLIENT", "KILL", "SKIPME", "yes"}, ":"},
                  {{"CONFIG", "RESETSTAT"}, "+OK"}});
}

std::vector<Connection*> Auditor::ConnectMany(size_t count) {
  std::vector<Connection*> all;
  while (all.size() < count) all.emplace_back(&Connect())->Start({{{"PING"}, "+PONG"}}, patiently);
  client.Await([&] { return std::ranges::none_of(all, &Connection::busy); });
  Require(std::ranges::none_of(all, &Connection::closed), "all new connections to be served");
  return all;
}

std::vector<model::Reply> Auditor::Exchange(Connection& connection, const Queries& queries) {
  std::vector<model::Reply> replies;
  Manner manner = patiently;
  manner.is_dependent = true;
  for (Answer& answer : connection.Exchange(queries, manner)) {
    if (!answer.ok()) {
      const model::Reply& error = answer.reply;
      Require(IsError(error, "") &&
                  !HasShape(error, "-CLUSTERDOWN|-LOADING|-OVERLOADED not done: too many clients"),
              "a result for " + Shown(queries[replies.size()]) + ", not " + ToString(error));
      throw Undecided{IsError(error, "MOVED")
                          ? "the node does not hold a key"
                          : "a replica has refused a request, or has timed out"};
    }
    replies.push_back(std::move(answer.reply));
  }
  return replies;
}

std::shared_ptr<std::map<size_t, Answer>> Auditor::StartMany(const std::vector<Queries>& pipelines,
                                                             Greeting greeting) {
  const auto ended = std::make_shared<std::map<size_t, Answer>>();
  for (size_t i = 0; i < pipelines.size(); ++i) {
    Connect(greeting).Start(pipelines[i], patiently,
                            [ended, i](const Answers& answers) { (*ended)[i] = answers.back(); });
  }
  return ended;
}

void Auditor::Signal(NodeId target, RespClients::Signal signal) {
  client.shared().context.signal(target, signal);
  client.Sleep(Milliseconds(1));
}

Queries Auditor::Draw(std::string_view section, Occurrence at) {
  if (!settings.password.empty()) at.bound["password"] = {settings.password};
  return QueriesOf(DrawCommand(DrawForm(FormsOf(section), random), at, random).words);
}

void Auditor::Require(bool holds, const std::string& expected) const {
  if (!holds) throw WrongReply{kAuditName, expected};
}

void Auditor::RequireEqual(int64_t seen, int64_t expected, const std::string& what) const {
  Require(seen == expected, absl::StrCat(what, " to be ", expected, ", not ", seen));
}

void Auditor::AwaitEqual(absl::FunctionRef<int64_t()> read, int64_t expected,
                         const std::string& what) {
  for (Duration pause = Milliseconds(5); pause < Seconds(4); pause = pause * 2) {
    if (read() == expected) return;
    client.Sleep(pause);
  }
  RequireEqual(read(), expected, what);
}

void RunAudit(RespClient& client) {
  const ClusterFacts& cluster = client.cluster();
  const NodeId node = client.DrawNode();
  const bool has_peers = std::ranges::count_if(cluster.Nodes(), [&](NodeId id) {
                           return cluster.IsSettledMember(id);
                         }) >= 3;
  const struct {
    const char* name;
    void (*run)(Auditor&);
    uint64_t one_run_in;  // The more a part costs, the fewer runs have it.
    bool applies = true;
  } parts[] = {{"subscriptions", AuditSubscriptions, 1},
               {"keys", AuditKeys, cluster.settings().is_upgraded ? 4u : 1u},
               {"statistics", AuditStatistics, 3},
               {"syntax", AuditSyntax, 2},
               {"admission", AuditAdmission, 6},
               {"maxclients", AuditClientLimit, 4},
               {"the script cache", AuditScriptCache, 2, IS_LOWERED(kCachedScriptBytes)},
               {"the size of transactions", AuditTransactionSize, 64},
               {"the memory of a request", AuditRequestMemory, 4, cluster.settings().is_upgraded},
               {"the idle timeout", AuditIdleTimeout, 24},
               {"unread replies", AuditReadAhead, 16},
               {"the budget for logins", AuditLoginBudget, 3, !cluster.settings().password.empty()},
               {"a stalled peer", AuditStalledPeer, 8, has_peers},
               {"a lost majority", AuditLostMajority,
                cluster.settings().in_flight_max > 0 ? 3u : 7u, has_peers},
               {"an interrupted command", AuditInterruptedCommand, 6, has_peers},
               {"a stop", AuditStop, 6}};
  for (const auto& part : parts) {
    if (client.Details().Below(part.one_run_in) + 1 != part.one_run_in || !part.applies) continue;
    // A signal disturbs the cluster for the rest of the run, so no part has to undo one.
    const bool is_quiet = cluster.QuietSince(client.now()) && cluster.IsSettledMember(node);
    paxsim::Tally& tally = client.tally(absl::StrCat(kAuditName, ": ", part.name).c_str());
    if (tally.ExemptIf(!is_quiet, "the cluster is not quiet")) continue;
    try {
      Auditor audit(&client, node);
      audit.ClearNode();
      part.run(audit);
      tally.Judged();
    } catch (const WrongReply& wrong) {
      return client.Report(wrong.oracle, absl::StrCat("the audit of ", part.name, " at node ",
                                                      node.value(), " expected ", wrong.what));
    } catch (const Undecided& undecided) {
      tally.Exempt(undecided.reason);
    }
  }
  client.Sleep({});  // Even an operation that has sent nothing ends in an event of its own.
}

}  // namespace paxosstore::sim::resp
