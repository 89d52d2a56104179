// Determines which groups of slots are available, from their members' reports of which replicas
// vote.
#ifndef PAXOSSTORE_NET_ADMIN_GROUP_HEALTH_H_
#define PAXOSSTORE_NET_ADMIN_GROUP_HEALTH_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "net/admin/cluster_view.h"

namespace paxosstore::admin {

struct GroupHealth {
  struct Votes {
    size_t counted, replicas;
  };
  // The number of slots that are unavailable for lack of a quorum, keyed by the nodes that hold
  // those slots.
  std::map<std::vector<NodeId>, uint32_t> unserved;
  // The nodes that see fewer voting replicas than some slot group has. The value gives both numbers
  // for one such group.
  std::map<NodeId, Votes> incomplete;
};

// Determines from the survey which slots lack a quorum and which nodes miss a voting replica.
// `reach_all` lists the nodes that report a quorum for all slots; it is the fallback for nodes that
// do not report their voting replicas, such as older versions.
GroupHealth JudgeGroups(const Survey& survey, const std::set<NodeId>& reach_all);

struct ObjectVoters {
  SlotGroup group;
  // The replicas of `group` that some node reports as connected and able to vote.
  std::vector<NodeId> nodes;
};

// Returns the voters in the group of `object`, or nullopt if no node has reported them.
std::optional<ObjectVoters> VotersOn(std::string_view object, const Survey& survey);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_GROUP_HEALTH_H_
