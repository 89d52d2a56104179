// The procedure for a node whose disk has run full.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_FULL_DISK_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_FULL_DISK_H_

#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

// Fills the disk of a random member, sometimes restarts the node on it, and frees the space again.
// Meanwhile the node must run, `paxosctl health` or its log must name the full disk, and the other
// nodes must take new data. Afterwards the node must catch up by itself. Does nothing in a cluster
// of fewer than three members. REQUIRES: this runs as an exclusive procedure of the desk, and the
// faults have ended.
void FillAndFreeDisk(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_FULL_DISK_H_
