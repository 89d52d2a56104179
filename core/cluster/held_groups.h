// The groups of slots that this replica holds, and the other nodes of these groups.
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
  // REQUIRES: `self` is a member.
  void Regroup(const Configuration& now, NodeId self);
  void SetIncarnation(Incarnation incarnation);

  // Returns the object's group, or null if this replica does not hold the object. The group lives
  // as long as this HeldGroups.
  const Group* Of(std::string_view object) const {
    return whole_ != nullptr ? whole_ : OfSlot(SlotOfObject(object));
  }
  const Group* OfSlot(uint32_t slot) const;
  // Returns whether both this replica and `other` hold the object.
  bool Share(NodeId other, std::string_view object) const {
    const Group* const group = Of(object);
    return group != nullptr && group->Contains(other);
  }
  // Returns all held groups. Groups with the same nodes and the same handover appear once. The
  // result is empty until this node is a member.
  const std::vector<const Group*>& all() const { return all_; }
  // Returns the other nodes of all held groups, in ascending order.
  const std::vector<NodeId>& neighbours() const { return neighbours_; }
  bool IsNeighbour(NodeId node) const;
  // Whether this is the only node of its cluster.
  bool alone() const { return !all_.empty() && neighbours_.empty(); }
  Incarnation incarnation() const { return incarnation_; }

 private:
  Incarnation incarnation_;
  // The groups, keyed by their nodes and their handover. Groups of earlier configurations are kept,
  // because objects that were given away still point to them.
  std::map<std::pair<std::vector<NodeId>, std::vector<NodeId>>, Group> by_nodes_;
  const Group* whole_ = nullptr;                        // set if the shard has only one group
  std::vector<std::pair<Slots, const Group*>> ranges_;  // ascending
  std::vector<const Group*> all_;
  std::vector<NodeId> neighbours_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_HELD_GROUPS_H_
