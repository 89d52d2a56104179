// The audit at the end of a run. One client has a node of a quiet cluster to itself, so it can
// predict what depends on all clients: statistics, counts of keys, and shared limits.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_AUDIT_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_AUDIT_H_

#include <map>
#include <memory>
#include <string>

#include "sim/store/clients/resp/resp_client.h"
#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim::resp {

// The numbers in a reply to INFO. The line "db0:keys=1,expires=0" has "db0.keys" and "db0.expires".
using InfoNumbers = std::map<std::string, int64_t>;
InfoNumbers ParseInfoNumbers(const std::string& text);

// An Auditor has the connections and checks that one part of the audit needs. Its functions block,
// and end the part with an exception if a check fails or cannot be made.
class Auditor {
 public:
  Auditor(RespClient* client, NodeId node);

  // Requires that the node finishes all commands that do not block. Then closes its other
  // connections, lifts its limits on them, and resets its statistics.
  void ClearNode();
  Connection& Connect(Greeting greeting = Greeting::kResp2) { return client.Own(node, greeting); }
  // Opens `count` connections at once, and waits until all have logged in.
  std::vector<Connection*> ConnectMany(size_t count);
  // Sends a pipeline, and returns its replies. The part is exempt if the store refuses a request.
  std::vector<model::Reply> Exchange(Connection& connection, const Queries& queries);
  model::Reply Ask(const Query& query) { return Exchange(main, {query})[0]; }
  InfoNumbers Info(const char* section) { return ParseInfoNumbers(Ask({{"INFO", section}}).text); }
  // Sends each pipeline on a new connection, without blocking. The result gains the last answer of
  // each pipeline that ends, under the pipeline's index.
  std::shared_ptr<std::map<size_t, Answer>> StartMany(const std::vector<Queries>& pipelines,
                                                      Greeting greeting = Greeting::kResp2);
  void Signal(NodeId target, RespClients::Signal signal);
  // Draws the requests of one form in a section of server.grammar.
  Queries Draw(std::string_view section, Occurrence at = {});

  // Fails the run unless `holds`. `expected` completes the sentence "expected ...".
  void Require(bool holds, const std::string& expected) const;
  void RequireEqual(int64_t seen, int64_t expected, const std::string& what) const;
  // Requires that `read` returns `expected` within a few seconds.
  void AwaitEqual(absl::FunctionRef<int64_t()> read, int64_t expected, const std::string& what);
  void AwaitClosed(const Connection& connection, const std::string& whose) {
    AwaitEqual([&] { return !connection.closed(); }, 0, "the open connections of " + whose);
  }
  void AwaitInfo(const char* section, const std::string& name, int64_t expected) {
    AwaitEqual([&] { return Info(section)[name]; }, expected, name);
  }

  RespClient& client;
  const NodeId node;
  std::vector<NodeId> peers;  // the other members
  const ServerSettings& settings = client.cluster().settings();
  const Manner patiently = {.timeout = Seconds(15)};
  RandomStream random = client.Details();
  Connection& main = Connect();
};

// The parts of the audit, by their files.
void AuditStatistics(Auditor& audit);          // audit_statistics.cc
void AuditKeys(Auditor& audit);                // audit_keys.cc
void AuditInterruptedCommand(Auditor& audit);  // audit_keys.cc
void AuditSyntax(Auditor& audit);              // audit_syntax.cc
void AuditLostMajority(Auditor& audit);        // audit_outages.cc
void AuditStalledPeer(Auditor& audit);         // audit_outages.cc
void AuditStop(Auditor& audit);                // audit_outages.cc
void AuditAdmission(Auditor& audit);           // audit_limits.cc, like all below
void AuditClientLimit(Auditor& audit);
void AuditIdleTimeout(Auditor& audit);
void AuditLoginBudget(Auditor& audit);
void AuditReadAhead(Auditor& audit);
void AuditRequestMemory(Auditor& audit);
void AuditScriptCache(Auditor& audit);
void AuditSubscriptions(Auditor& audit);
void AuditTransactionSize(Auditor& audit);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_AUDIT_H_
