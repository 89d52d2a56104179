// Determines which groups of slots are available, from their members' reports of which replicas
// vote.
#ifndef PAXOSSTORE_NET_ADMIN_GROUP_HEALTH_H_
#define PAXOSSTORE_NET_ADMIN_GROUP_HEALTH_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "net/admin/cluster_view.h"

namespace paxosstore::admin {

struct GroupHealth {
  struct Votes {
    size_t counted, replicas;
  };
  // For the nodes of each group, the number of its slots for which none of them has a quorum.
  std::map<std::vector<NodeId>, uint32_t> unserved;
  // The nodes that lack a replica's vote in some group, each with the counts of one such group.
  std::map<NodeId, Votes> incomplete;
};

// `reach_all` has the nodes that report reaching a quorum for all slots. It is used only for a node
// that has not reported its voters, which older versions do not.
GroupHealth JudgeGroups(const Survey& survey, const std::set<NodeId>& reach_all);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_GROUP_HEALTH_H_
