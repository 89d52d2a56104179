// Judges the replies to CLUSTER SLOTS, SHARDS, NODES and INFO, which cluster-aware clients use.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SLOT_MAP_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SLOT_MAP_H_

#include <set>
#include <string>

#include "sim/store/nodes/operator/operator_desk.h"
#include "sim/store/nodes/operator/slot_holders.h"

namespace paxosstore::sim {

// Asks `node`, and describes what is wrong with its replies if exactly the members in `down` are
// unreachable. Returns an empty string if they are right. REQUIRES: a fiber of the desk.
std::string FindFlawInSlotMap(OperatorDesk& desk, NodeId node, const SlotHolders& holders,
                              const std::set<NodeId>& down);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_SLOT_MAP_H_
