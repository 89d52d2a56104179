// Requests for /metrics, as Prometheus sends them, and the oracle "metrics are true". All functions
// require a fiber of the desk.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SCRAPES_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SCRAPES_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Compares the metrics of a member with its INFO, with the state of the cluster, and with a few
// commands of the operator. REQUIRES: the faults and the clients have ended.
void AuditMetrics(OperatorDesk& desk);
// Waits until the metrics of `node` show that it has no majority, or until it does not answer.
// REQUIRES: a majority of the replicas of one of the node's slots stays down.
void RequireOutageInMetrics(OperatorDesk& desk, NodeId node);
// Waits until the metrics of `node` do not count `dead` as a spare replica, or until it does not
// answer. REQUIRES: `dead` stays down.
void RequireFailureInMetrics(OperatorDesk& desk, NodeId node, NodeId dead);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SCRAPES_H_
