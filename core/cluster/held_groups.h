// The replica groups that this node belongs to. A group is the set of nodes that replicate the same
// hash slots.
#ifndef PAXOSSTORE_CORE_CLUSTER_HELD_GROUPS_H_
#define PAXOSSTORE_CORE_CLUSTER_HELD_GROUPS_H_

#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "core/paxos/group.h"
#include "core/paxoslog/configuration.h"

namespace paxosstore {

class HeldGroups {
 public:
  // Recomputes the replica groups that node `self` belongs to, from the configuration `now`.
  // REQUIRES: `self` is a member of `now`.
  void Regroup(const Configuration& now, NodeId self);
  // Stores this node's incarnation (a number that grows with each restart) in all its groups.
  void SetIncarnation(Incarnation incarnation);

  // Returns the group of nodes that replicate `object`, or null if this node is not one of them.
  // The group lives as long as this HeldGroups.
  const Group* Of(std::string_view object) const {
    return whole_ != nullptr ? whole_ : OfSlot(SlotOfObject(object));
  }
  const Group* OfSlot(uint32_t slot) const;
  // Returns whether both this replica and `other` hold the object.
  bool Share(NodeId other, std::string_view object) const {
    const Group* const group = Of(object);
    return group != nullptr && group->Contains(other);
  }
  // Returns all replica groups that this node belongs to, without duplicates. The result is empty
  // until this node is a member of the shard.
  const std::vector<const Group*>& all() const { return all_; }
  // Returns the other nodes that share a replica group with this node, in ascending order.
  const std::vector<NodeId>& neighbours() const { return neighbours_; }
  bool IsNeighbour(NodeId node) const;
  // Whether this is the only node of its cluster.
  bool alone() const { return !all_.empty() && neighbours_.empty(); }
  Incarnation incarnation() const { return incarnation_; }

 private:
  Incarnation incarnation_;
  // Owns the replica groups. The key is a group's nodes, and the two of them between which its
  // slots are moving, if any (SlotGroup::handover). Groups of earlier configurations are kept,
  // because objects that have moved away still point to them.
  std::map<std::pair<std::vector<NodeId>, std::vector<NodeId>>, Group> by_nodes_;
  // The shard's only replica group if all its slots are on the same nodes; otherwise null.
  const Group* whole_ = nullptr;
  // Each range of hash slots that this node holds, with its replica group, in ascending order.
  std::vector<std::pair<Slots, const Group*>> ranges_;
  std::vector<const Group*> all_;
  std::vector<NodeId> neighbours_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_HELD_GROUPS_H_
