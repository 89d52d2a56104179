// Which groups of slots serve, by what their own members say about each other's votes.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_GROUP_HEALTH_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_GROUP_HEALTH_H_

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "tools/paxosctl/cluster_view.h"

namespace paxosstore::paxosctl {

struct GroupHealth {
  struct Votes {
    size_t counted, replicas;
  };
  // By the nodes of a group: the number of its slots for which none of them has a quorum.
  std::map<std::vector<NodeId>, uint32_t> unserved;
  // The nodes that miss a vote in some group, each with one such group.
  std::map<NodeId, Votes> incomplete;
};

// `reach_all`: the nodes that say that they reach a quorum for all slots. This is used only for a
// node that has not named its voters, as an older program does not.
GroupHealth JudgeGroups(const Survey& survey, const std::set<NodeId>& reach_all);

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_GROUP_HEALTH_H_
