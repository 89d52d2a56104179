#include "core/paxos/group.h"

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

size_t Group::Majority() const {
  if (PLANTED_BUG(kQuorumIsHalf) && size > 1) return size / 2;
  if (PLANTED_BUG(kQuorumIsAll)) return size;
  return size / 2 + 1;
}

// Any three of the four are a joint quorum, and so are the two that stay.
bool Group::IsQuorum(ReplicaSet replicas) const {
  if (replicas.count() >= Majority()) return true;
  DECISION_IF(replicas.count() > 1, CurrentObject(),
              "has no majority with nodes {} of {}: it needs {}", NodesIn(replicas), Nodes(),
              Majority());
  if (handover.none()) return false;
  const size_t staying = (replicas & ~handover).count();
  return MUTATE(kEitherMajoritySuffices, staying == 2, staying > 0 && replicas.count() == 2);
}

std::vector<NodeId> Group::NodesIn(ReplicaSet replicas) const {
  std::vector<NodeId> ids;
  for (ReplicaIndex i = 0; i < size; ++i) {
    if (replicas[i]) ids.push_back(nodes[i]);
  }
  return ids;
}

}  // namespace paxosstore
