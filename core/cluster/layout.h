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
  // Slots that have the same nodes, and move together.
  struct Part {
    SlotSet slots;
    std::set<NodeId> nodes;
    friend bool operator==(const Part&, const Part&) = default;
  };
  std::vector<Part> parts;
  // The zone of each node in `parts`, and of each node that is to receive slots.
  std::map<NodeId, std::string> zones;
  std::set<NodeId> leaving;  // nodes that are leaving the cluster

  // Adds a part for each set of nodes among the groups of a shard.
  void Include(const std::vector<SlotGroup>& groups);
  // Spreads the slots of each zone evenly over its nodes, except those in `leaving`. A zone whose
  // last node leaves loses its replicas. Nodes of `joining` that form a new zone get an additional
  // replica of each slot of their region.
  [[nodiscard]] absl::Status Balance(const std::set<NodeId>& joining = {});
  // Moves the slots `moved`. If `to` has three to five nodes, they become the only replicas. If it
  // has one or two, each replaces the replica in its zone, or becomes the fifth replica.
  [[nodiscard]] absl::Status Move(const SlotSet& moved, const std::set<NodeId>& to);

  // Returns the next change that a shard has to make, or nullopt if the shard matches the layout.
  // During a move, a slot has at most one replica more than before or after it. For a new member,
  // only the id and the zone are filled in.
  std::optional<MemberChange> NextChange(const Configuration& now) const;
  // Slots whose current nodes differ from the nodes that the layout assigns to them.
  struct Difference {
    SlotSet slots;
    std::set<NodeId> now, wanted;
  };
  std::vector<Difference> DifferencesOf(const std::vector<SlotGroup>& groups) const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_LAYOUT_H_
