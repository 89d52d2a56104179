// Which nodes are to hold which slots, and the changes that lead there.
//
// A slot has at most one replica in a zone. The nodes of a zone hold equally many slots. As few
// move as possible, and those are taken with which each node shares about as much with each node of
// another zone: then these take equal parts of its load when it fails.
//
// The zone "eu/north" lies in the region "eu". Only Move takes slots to another region.
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_LAYOUT_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_LAYOUT_H_

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "core/replica/membership/member_change.h"

namespace paxosstore {

// Errors are FailedPrecondition, with the reason. The layout is of no use after one.
struct Layout {
  // Slots that have the same nodes, and move together.
  struct Part {
    SlotSet slots;
    std::set<NodeId> nodes;
    friend bool operator==(const Part&, const Part&) = default;
  };
  std::vector<Part> parts;
  std::map<NodeId, std::string> zones;  // of these nodes, and of those that are to get a share
  std::set<NodeId> leaving;             // the cluster
  bool may_cut = true;                  // parts into smaller ones; this needs kDataFormatOfGroups

  // Adds a part for each set of nodes among the groups of a shard.
  void Include(const std::vector<SlotGroup>& groups);
  // Evens out each zone, without those that leave. A zone whose last node leaves loses its
  // replicas. Nodes of `joining` that have a zone to themselves get a further replica of each slot
  // of their region.
  [[nodiscard]] absl::Status Balance(const std::set<NodeId>& joining = {});
  // Three to five nodes become the only ones of these slots. One or two replace those of their
  // zones, or become the fifth.
  [[nodiscard]] absl::Status Move(const SlotSet& moved, const std::set<NodeId>& to);

  // What a shard has to do next; nothing if it is where it belongs. A slot has at most one replica
  // more than before or afterwards. Of a new member, this fills in id and zone.
  std::optional<MemberChange> NextChange(const Configuration& now, const SlotSet& of_shard) const;
  // Slots of these groups that belong elsewhere.
  struct Difference {
    SlotSet slots;
    std::set<NodeId> now, wanted;
  };
  std::vector<Difference> DifferencesOf(const std::vector<SlotGroup>& groups) const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_LAYOUT_H_
