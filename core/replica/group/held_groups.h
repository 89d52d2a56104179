// The groups of slots that this replica holds, and with whom.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_HELD_GROUPS_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_HELD_GROUPS_H_

#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "core/paxos/group.h"
#include "core/paxoslog/configuration.h"

namespace paxosstore {

class HeldGroups {
 public:
  // REQUIRES: `self` is a member.
  void Regroup(const Configuration& now, NodeId self);
  void SetIncarnation(Incarnation incarnation);

  // Null if this replica does not hold the object. A group lives as long as this does.
  const Group* Of(std::string_view object) const {
    return whole_ != nullptr ? whole_ : OfSlot(SlotOfObject(object));
  }
  const Group* OfSlot(uint32_t slot) const;
  // Both this replica and `other` hold it.
  bool Share(NodeId other, std::string_view object) const {
    const Group* const group = Of(object);
    return group != nullptr && group->Contains(other);
  }
  // Those with equal nodes and an equal handover are one. Empty until this node is a member.
  const std::vector<const Group*>& all() const { return all_; }
  // The other nodes of all of them, ascending.
  const std::vector<NodeId>& neighbours() const { return neighbours_; }
  bool IsNeighbour(NodeId node) const;
  // Whether this is the only node of its cluster.
  bool alone() const { return !all_.empty() && neighbours_.empty(); }
  Incarnation incarnation() const { return incarnation_; }

 private:
  Incarnation incarnation_;
  // Also those of earlier configurations: objects that were given away still point to them.
  // The key is the nodes and the handover.
  std::map<std::pair<std::vector<NodeId>, std::vector<NodeId>>, Group> by_nodes_;
  const Group* whole_ = nullptr;                        // if the shard has only one
  std::vector<std::pair<Slots, const Group*>> ranges_;  // ascending
  std::vector<const Group*> all_;
  std::vector<NodeId> neighbours_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_HELD_GROUPS_H_
