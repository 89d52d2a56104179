// The target assignment of slots to nodes, and the membership changes that lead to it.
//
// A slot has at most one replica in a zone. The nodes of a zone hold equally many slots. As few
// slots as possible move. They are picked so that a node shares about equally many slots with each
// node of another zone; if it fails, those nodes take equal parts of its load.
//
// The zone "eu/north" lies in the region "eu". Only Move takes slots to another region.
#ifndef PAXOSSTORE_CORE_CLUSTER_LAYOUT_H_
#define PAXOSSTORE_CORE_CLUSTER_LAYOUT_H_

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "core/cluster/member_change.h"

namespace paxosstore {

// All errors are FailedPrecondition and give the reason. After an error the layout is unusable.
struct Layout {
  // A set of hash slots that are assigned to the same nodes, and are moved as a unit.
  struct Part {
    SlotSet slots;
    std::set<NodeId> nodes;
    friend bool operator==(const Part&, const Part&) = default;
  };
  std::vector<Part> parts;
  // Maps each node that holds slots, or is to receive some, to the name of its zone (failure
  // domain).
  std::map<NodeId, std::string> zones;
  std::set<NodeId> leaving;  // nodes that are leaving the cluster

  // Adds a shard's current assignment of slots to nodes, `groups`, to the layout. Slots that are on
  // the same nodes become one element of `parts`.
  void Include(const std::vector<SlotGroup>& groups);
  // Spreads the hash slots of each zone (failure domain) evenly over its nodes, except those in
  // `leaving`. A zone whose last node leaves loses its replicas. `joining` lists the new nodes; if
  // they form a new zone, it gets an additional replica of each slot of its region.
  [[nodiscard]] absl::Status Balance(const std::set<NodeId>& joining = {});
  // Assigns the hash slots `moved` to the nodes `to`. If `to` has three to five nodes, they become
  // the only replicas. If it has one or two, each replaces the replica in its own zone (failure
  // domain), or else becomes the fifth replica.
  [[nodiscard]] absl::Status Move(const SlotSet& moved, const std::set<NodeId>& to);

  // Returns the next membership change that takes a shard from its configuration `now` towards this
  // layout, or nullopt if it matches the layout already. During a move, a slot has at most one
  // replica more than before or after it. For a new member, only the id and the zone are filled in.
  std::optional<MemberChange> NextChange(const Configuration& now) const;
  // Slots whose current nodes differ from the nodes that the layout assigns to them.
  struct Difference {
    SlotSet slots;
    std::set<NodeId> now, wanted;
  };
  // Returns the slots whose current nodes, as listed in `groups`, differ from those in this layout.
  std::vector<Difference> DifferencesOf(const std::vector<SlotGroup>& groups) const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_LAYOUT_H_
