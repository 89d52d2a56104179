// Which nodes are to hold which groups of slots, and the changes that lead there.
//
// A group has at most one replica in a zone. The nodes of a zone hold equally many groups. As few
// groups move as possible, and those are taken with which each node shares about as much with each
// node of another zone: then these take equal parts of its load when it fails.
//
// The zone "eu/north" lies in the region "eu". Only MoveGroups takes a group to another region.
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
  std::vector<std::set<NodeId>> groups;
  std::map<NodeId, std::string> zones;  // of these nodes, and of those that are to get a share
  std::set<NodeId> leaving;             // the cluster

  // Evens out each zone, without those that leave. A zone whose last node leaves loses its
  // replicas. Nodes of `joining` that have a zone to themselves get a further replica of each group
  // of their region.
  [[nodiscard]] absl::Status Balance(const std::set<NodeId>& joining = {});
  // Three to five nodes become the only ones of these groups. One or two replace those of their
  // zones, or become the fifth.
  [[nodiscard]] absl::Status MoveGroups(const std::set<uint32_t>& moved,
                                        const std::set<NodeId>& to);

  // What a shard of `group` has to do next; nothing if it is where it belongs. It has at most one
  // member more than before or afterwards. Of a new member, this fills in id and zone.
  std::optional<MemberChange> NextChange(uint32_t group, const std::vector<NodeId>& members) const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_LAYOUT_H_
