// The procedures that change members and move slots with `paxosctl cluster`. Each blocks, must run
// as an exclusive procedure of the desk, and does nothing if paxosctl refuses its dry run. The
// command may be killed or run twice at once, and is then repeated until it exits with 0.
#ifndef PAXOSSTORE_SIM_STORE_NODES_OPERATOR_CLUSTER_CHANGES_H_
#define PAXOSSTORE_SIM_STORE_NODES_OPERATOR_CLUSTER_CHANGES_H_

#include <cstdint>
#include <set>

#include "core/base/slots.h"
#include "sim/store/nodes/operator/operator_desk.h"

namespace paxosstore::sim {

struct ChangeRequest {
  enum class Kind : uint8_t { kAdd, kRemove, kMoveSlots };
  Kind kind;
  // The one node to add or to remove, or the receivers of a move, which are in different zones.
  std::set<NodeId> nodes;
  SlotSet slots = {};  // the slots to move; only a cluster with zones moves any
};

void ChangeCluster(OperatorDesk& desk, const ChangeRequest& request);
// Removes the member `node`, and requires its process to end.
void RemoveClusterNode(OperatorDesk& desk, NodeId node);
// Runs the commands of both requests at once, and kills them after `length`. Then completes one
// after the other, as far as paxosctl still accepts them.
void ChangeClusterTwiceAtOnce(OperatorDesk& desk, const ChangeRequest& first,
                              const ChangeRequest& second, Duration length);
void RebalanceCluster(OperatorDesk& desk);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_OPERATOR_CLUSTER_CHANGES_H_
