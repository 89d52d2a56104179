#include "sim/store/nodes/operator/machine_setup.h"

#include <string>
#include <utility>
#include <vector>

#include "sim/store/nodes/node_replicas.h"
#include "sim/store/nodes/operator/key_batch.h"
#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/restarts.h"

namespace paxosstore::sim {
namespace {

// Runs `join` or `replace`. Sometimes it then returns the outcome of another run, which meets a
// fault and is repeated among the files that it has left.
OperatorDesk::Outcome RunWithInterruption(OperatorDesk& desk, OperatorDesk::Invocation invocation) {
  const OperatorDesk::Outcome whole = RunWithIoErrors(desk, invocation);
  if (whole.code != 0 || desk.Draw("operator's carelessness").Below(2) == 0) return whole;
  invocation.files = RunWithFault(desk, invocation, whole).files;
  // paxosctl never overwrites a configuration, so the operator deletes one that may be incomplete.
  invocation.files.erase(kConfigFile);
  const OperatorDesk::Outcome repeated = desk.Run(invocation);
  if (repeated.errors.find(kSecretFile) != std::string::npos) {
    desk.cluster().judge().Fail(
        kCommandsSucceedName,
        "after a fault, `cluster " + invocation.arguments[1] + "` ends with " + Describe(repeated));
  }
  return repeated;
}

// Runs `paxosctl cluster join` or `replace` with a new token, and installs the files that it writes
// on the node's machine. Returns false if the run has failed.
bool WriteMachineFiles(OperatorDesk& desk, const std::string& verb, NodeId node,
                       const std::string& host) {
  NodeCluster& cluster = desk.cluster();
  const ToolFiles model = ToolFilesOf(cluster, DrawMember(desk));
  OperatorDesk::Outcome token = RunWithIoErrors(
      desk, {{"cluster", "token", WorkPath(kConfigFile), "--out", WorkPath("token")}, model.files});
  if (token.code != 0) {
    cluster.judge().Fail(kCommandsSucceedName, "`cluster token` ends with " + Describe(token));
    return false;
  }
  return Insist(desk, verb + " node " + ToString(node), [&] {
    std::vector<std::string> arguments = {"cluster",
                                          verb,
                                          DrawMemberAddress(desk),
                                          "--token",
                                          WorkPath("token"),
                                          "--node",
                                          ToString(node),
                                          "--host",
                                          host,
                                          "--data-dir",
                                          kDataDirectory,
                                          "--out",
                                          WorkPath(kConfigFile)};
    if (verb == "join" && !cluster.ZoneOf(node).empty())
      arguments.insert(arguments.end(), {"--zone", cluster.ZoneOf(node)});
    FileTree files = UsesTls(cluster.options()) ? desk.certificates().FilesOf(node) : FileTree();
    // The token is checked before any node is asked. Its final line break does not count.
    const std::string& line = token.files["token"];
    files["token"] = WithDamage(desk, line.substr(0, line.size() - 1));
    RequireRefusal(desk, {arguments, files}, "a damaged token");
    files["token"] = line;
    OperatorDesk::Outcome made = RunWithInterruption(desk, {arguments, files});
    if (made.code == 0) {
      cluster.computer(node).WriteTree(kConfigDirectory,
                                       {{kConfigFile, made.files[kConfigFile] + model.settings},
                                        {kSecretFile, made.files[kSecretFile]}});
    }
    return StatusOf(made);
  });
}

}  // namespace

bool JoinNode(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  if (cluster.computer(node).ReadTree(kConfigDirectory).contains(kConfigFile)) return true;
  if (!WriteMachineFiles(desk, "join", node, cluster.HostOf(node))) return false;
  cluster.InstallNode(node);
  StartNode(desk, node);
  return true;
}

std::optional<NodeId> JoinUnusedNode(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  if (cluster.status().settled_members().size() < 3) return std::nullopt;
  for (const NodeId node : cluster.nodes()) {
    if (cluster.computer(node).ReadTree(kConfigDirectory).contains(kConfigFile)) continue;
    return JoinNode(desk, node) ? std::optional(node) : std::nullopt;
  }
  return std::nullopt;
}

void ReplaceNodeMachine(OperatorDesk& desk, NodeId node) {
  NodeCluster& cluster = desk.cluster();
  if (!cluster.status().IsSettledMember(node) || !AwaitHealthy(desk, Seconds(2))) return;
  const KeyBatch keys = KeyBatch::Write(desk);
  if (!cluster.ClaimDataLoss()) return;
  const PlannedOperation planned(cluster);
  cluster.status().Disturb();
  Computer::Command command = DisableNode(cluster, node);
  desk.Act([&] { cluster.Crash(node); });
  desk.Act([&] {
    cluster.replicas().BeforeReplacing(node, {});
    cluster.computer(node).RemoveTree(kDataDirectory);
    cluster.Start(node);  // The machine refuses connections, which spares paxosctl its timeouts.
  });
  RandomStream random = desk.Draw("operator's replacement");
  if (random.Below(2) == 1) {
    const std::string address = "10.0.7." + ToString(node);
    const bool has_name = cluster.options().host_names;
    if (!WriteMachineFiles(desk, "replace", node, has_name ? cluster.HostOf(node) : address))
      return;
    desk.Act([&] {
      cluster.addresses().Assign(node, address);
      if (has_name) cluster.addresses().SetName(cluster.HostOf(node), {address});
    });
  }
  EnableNode(desk, node, std::move(command));
  // If `health` exits with 0 before the new machine votes, the next stop takes the majority away.
  if (const NodeId other = DrawMember(desk); other != node) StopAnyNode(desk, other, Seconds(5));
  keys.Verify(desk, kCommandsDoWhatTheySayName, "after the replacement of node " + ToString(node));
}

}  // namespace paxosstore::sim
