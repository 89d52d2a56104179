// Specifies the preferred replica of an object, independently of core/cluster/placement.h. Nodes of
// all versions must agree on that replica, because it may write the first entry without a prepare.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PREFERRED_REPLICA_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PREFERRED_REPLICA_H_

#include <string_view>

#include "core/cluster/placement.h"

namespace paxosstore::sim {

// The nodes of a group get equal, consecutive parts of its slots. Without groups, the members take
// turns over the slots of each shard.
inline NodeId ExpectedPreferredReplica(std::string_view object, const Configuration& members,
                                       uint32_t shards) {
  const uint32_t slot = SlotOfObject(object);
  for (const SlotGroup& group : members.groups) {
    const auto [first, last] = group.slots;
    if (first <= slot && slot <= last)
      return group.nodes[(slot - first) * group.nodes.size() / (last - first + 1)];
  }
  return members.members[slot / shards % members.members.size()].id;
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PREFERRED_REPLICA_H_
