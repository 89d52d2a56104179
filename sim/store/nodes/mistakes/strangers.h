// Programs that connect to the ports of a node and may not follow its protocols, and the oracle
// "ports follow their protocols".
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_STRANGERS_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_STRANGERS_H_

#include "sim/store/nodes/mistakes/setups.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Makes a few random connections to the node that has begun to start on `machine` with `setup`,
// which is a result of DrawSetup. REQUIRES: a fiber of the desk, and the faults have ended.
void VisitAsStrangers(OperatorDesk& desk, Computer& machine, const NodeSetup& setup,
                      RandomStream& random);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_STRANGERS_H_
