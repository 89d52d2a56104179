// The procedures that set up a machine with `paxosctl cluster token`, `join` and `replace`. Each
// blocks, and must run as an exclusive procedure of the desk.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_MACHINE_SETUP_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_MACHINE_SETUP_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Gives a node that has no configuration its files, and starts it. It is not a member yet. Returns
// false if the run has failed. REQUIRES: the cluster has at least three members.
bool JoinNode(OperatorDesk& desk, NodeId node);
// Calls JoinNode for a node that has never run, and returns it. Returns nullopt if none can join.
std::optional<NodeId> JoinUnusedNode(OperatorDesk& desk);

// Destroys the machine of the member `node`, and starts the node on an empty disk, possibly at a
// new address. Does nothing unless the cluster is healthy and may lose a node's data.
void ReplaceNodeMachine(OperatorDesk& desk, NodeId node);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_MACHINE_SETUP_H_
