// Runs paxosstored with random setups on a spare machine. The node belongs to no running cluster,
// so a run can try many setups at little cost.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SPARE_NODE_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SPARE_NODE_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Checks a few setups with --check-config, and sometimes starts a node with one. REQUIRES: a fiber
// of the desk, and the faults have ended.
void TrySpareNode(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_SPARE_NODE_H_
