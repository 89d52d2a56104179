#include "core/paxos/group.h"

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
  if (handover.none()) return false;
  const size_t staying = (replicas & ~handover).count();
  return MUTATE(kEitherMajoritySuffices, staying == 2, staying > 0 && replicas.count() == 2);
}

}  // namespace paxosstore
