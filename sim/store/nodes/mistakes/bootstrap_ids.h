// Checks that a cluster gets the ids by which it refuses the data of an earlier cluster of its
// name.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_BOOTSTRAP_IDS_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_BOOTSTRAP_IDS_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Fails the run unless the members of each shard soon have a bootstrap id in their files OWNER.
// REQUIRES: the faults have ended, and this is a fiber of `desk`.
void ExpectBootstrapIds(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_BOOTSTRAP_IDS_H_
