// The oracles' names, and the ways of retrying and bookkeeping that the procedures share. The
// functions that take the desk require one of its fibers.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PROCEDURE_STEPS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PROCEDURE_STEPS_H_

#include <string>
#include <vector>

#include "absl/status/status.h"
#include "sim/store/nodes/operator/operator_desk.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kProceduresEndName, "procedures end",
               "Once the faults are over, each procedure of the operator completes.");
ORACLE_PROMISE(
    kHealthIsTrueName, "health is true",
    "If `paxosctl health` exits with 0, all members are up, and any one of them may be stopped.");
ORACLE_PROMISE(kCommandsDoWhatTheySayName, "commands do what they say",
               "A command of paxosctl that exits with 0 has done what it reports.");
ORACLE_PROMISE(kCommandsSucceedName, "commands succeed without faults",
               "A valid command of paxosctl succeeds in a healthy cluster.");
ORACLE_PROMISE(kCopiesAreCompleteName, "backups and exports are complete",
               "A backup, and an export or a recovery from a majority, hold every write that was "
               "acknowledged before they began.");

// Repeats `attempt` until it returns OK, and then returns true. If it still fails a minute after
// both the end of the faults and this call, fails the run with `goal` and the last error, and
// returns false.
bool Insist(OperatorDesk& desk, const std::string& goal, absl::FunctionRef<absl::Status()> attempt);
// Returns OK if the command has exited with 0, and otherwise an error that describes its end.
absl::Status StatusOf(const ProcessEnd& end);
// Repeats `paxosctl health` as Insist does.
bool InsistOnHealth(OperatorDesk& desk);

// Returns "address:port" or "[address]:port" of a random settled member.
std::string DrawMemberAddress(OperatorDesk& desk);
// Returns the nodes that serve and are not paused. Asking another one would only cost time.
std::vector<NodeId> AnsweringNodes(NodeCluster& cluster);
// Returns the time after which a fault hits a command: up to 640 ms, and often much less.
Duration DrawFaultTime(OperatorDesk& desk);
// Runs `invocation` again, with a fault at a random moment of the time that the run `whole` took.
OperatorDesk::Outcome RunWithFault(OperatorDesk& desk, OperatorDesk::Invocation invocation,
                                   const OperatorDesk::Outcome& whole);
// Runs a command that does not change the cluster. If it succeeds, runs it a few more times, each
// with one of its calls failing. Returns the outcome of such a run that exits with 0, so that the
// caller judges its claim of success. If there is none, returns that of the first run.
OperatorDesk::Outcome RunWithIoErrors(OperatorDesk& desk, OperatorDesk::Invocation invocation);
// Returns `bytes` with one of them changed, with more at the end, or cut off. REQUIRES: `bytes` is
// not empty.
std::string WithDamage(OperatorDesk& desk, std::string bytes);
// Runs a command whose input has `flaw`. It must exit with 2, and leave its files as they are.
void RequireRefusal(OperatorDesk& desk, const OperatorDesk::Invocation& invocation,
                    const std::string& flaw);

// Returns true if no fault has been in effect since `since`, and nodes refuse no connections.
bool NothingHinders(NodeCluster& cluster, Instant since);
// Counts a command as a case of kCommandsSucceedName, which is exempt unless `is_undisturbed`.
// Returns `is_undisturbed`.
bool MustSucceed(NodeCluster& cluster, bool is_undisturbed);
// Returns true if the node's command makes it act as an older version.
bool PlaysOldVersion(NodeCluster& cluster, NodeId node);
inline constexpr char kPlayDataFormat[] = "--play-data-format";

// Marks a planned operation (ClusterStatus::BeginPlanned) for the lifetime of this object.
class PlannedOperation {
 public:
  explicit PlannedOperation(NodeCluster& cluster) : status_(cluster.status()) {
    status_.BeginPlanned();
  }
  ~PlannedOperation() { status_.EndPlanned(); }
  PlannedOperation(const PlannedOperation&) = delete;
  PlannedOperation& operator=(const PlannedOperation&) = delete;

 private:
  ClusterStatus& status_;
};

// Takes the command from the node's machine, and returns it. Once its process has ended, the node
// stays down even if the end of a fault starts the machine.
Computer::Command DisableNode(NodeCluster& cluster, NodeId node);
// Gives the command back, and starts it.
void EnableNode(OperatorDesk& desk, NodeId node, Computer::Command command);

// Returns the path that the file `name` of an Invocation has for paxosctl.
std::string WorkPath(const std::string& name);

// The files in a node's kConfigDirectory, in the form that paxosctl accepts. Simulated nodes run
// with sizes and times that are too small for production, and only paxosstored has --any-size.
struct ToolFiles {
  FileTree files;  // the secret, and the configuration without the settings of shards
  // The shard settings that were removed from the configuration file, because paxosctl refuses
  // them.
  std::string settings;
};
ToolFiles ToolFilesOf(NodeCluster& cluster, NodeId node);

// Returns a random settled member, one that serves if there is any. REQUIRES: there is a settled
// member.
NodeId DrawMember(OperatorDesk& desk);

// Runs `paxosctl health` with the configuration file of a random settled member. The run fails if
// it exits with 0 although it names a problem, or a member lacks votes before and after it.
OperatorDesk::Outcome RunHealth(OperatorDesk& desk);
// Repeats `paxosctl health` until it exits with 0. Returns false if `timeout` expires first.
bool AwaitHealthy(OperatorDesk& desk, Duration timeout);

// Sends SIGTERM to the node, and blocks until its process has ended. The end of a fault may start
// the node again at any time.
void StopNode(OperatorDesk& desk, NodeId node);
// Starts the node's command unless it runs, and does not wait until it serves.
void StartNode(OperatorDesk& desk, NodeId node);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_PROCEDURE_STEPS_H_
