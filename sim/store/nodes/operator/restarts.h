// The procedures that ask for the cluster's health and restart nodes. Each blocks, must run as an
// exclusive procedure of the desk, and does nothing if it does not apply.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_RESTARTS_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_RESTARTS_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Runs `paxosctl health` twice, and judges its exit codes.
void CheckHealth(OperatorDesk& desk);
// Waits up to `timeout` for `paxosctl health` or /stopz to succeed, stops or kills the member
// `node`, and requires the others to serve all slots. Then starts the node again.
void StopAnyNode(OperatorDesk& desk, NodeId node, Duration timeout);
// Kills a majority of the nodes that hold a random slot, and requires `paxosctl health` to exit
// with 2. Then starts the nodes again.
void StopMajority(OperatorDesk& desk);
// Stops the node with SIGTERM and starts it again. This counts as a fault if the cluster is not
// healthy.
void RestartNode(OperatorDesk& desk, NodeId node);

// The next three restart the running nodes one after another, each when the cluster is healthy.
// They stop early a few seconds after the faults have ended, in a state that can last.
// Returns false if it has not restarted them all.
bool RestartAll(OperatorDesk& desk);
// Replaces the old version on all nodes that play one. First rolls `node` back to that version.
void UpgradeAll(OperatorDesk& desk, NodeId node);
// Changes the cluster's secret, or gives it its first one, in two rounds and at most once in a run.
void ChangeSecret(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_RESTARTS_H_
