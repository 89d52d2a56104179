// Requests for /readyz, as a load balancer sends them, and the oracle "readiness is true". The
// oracle takes the state of a node from its log and from what the operator has done to the cluster.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_READINESS_PROBES_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_READINESS_PROBES_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Begins a procedure that probes `node` a few times while it starts or stops. Every probe in this
// file fails the run if the node reports that it is ready before it serves, or after it has begun
// to stop.
void ProbeReadinessMeanwhile(OperatorDesk& desk, NodeId node);

// Probes `node`. The run fails unless the node becomes ready or the cluster is disturbed.
void RequireReadyIfQuiet(OperatorDesk& desk, NodeId node);

// Waits until `node` does not report that it is ready. The run fails if it still does long after
// the faults. REQUIRES: a majority of the replicas of one of the node's slots stays down.
void RequireNotReady(OperatorDesk& desk, NodeId node);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_READINESS_PROBES_H_
