// The steps that many procedures share: asking for the cluster's health, and stopping and starting
// a node. The functions that take the desk block, and require one of its fibers.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_NODE_CONTROL_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_NODE_CONTROL_H_

#include <string>

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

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

// Runs `paxosctl health` with the configuration file of a random settled member.
OperatorDesk::Outcome RunHealth(OperatorDesk& desk);
// Repeats `paxosctl health` until it exits with 0. Returns false if `timeout` expires first.
bool AwaitHealthy(OperatorDesk& desk, Duration timeout);

// Sends SIGTERM to the node, and blocks until its process has ended. The end of a fault may start
// the node again at any time.
void StopNode(OperatorDesk& desk, NodeId node);
// Starts the node's command unless it runs, and does not wait until it serves.
void StartNode(OperatorDesk& desk, NodeId node);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_NODE_CONTROL_H_
