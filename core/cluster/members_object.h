// Each shard agrees on its members in an object of its own, which holds one string. No client can
// reach it: the object of a key never has a {tag} in its name. Like any object it has a slot, and
// moves with it. The nodes that hold it are the *keepers* of the configuration.
#ifndef PAXOSSTORE_CORE_CLUSTER_MEMBERS_OBJECT_H_
#define PAXOSSTORE_CORE_CLUSTER_MEMBERS_OBJECT_H_

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/cluster/placement.h"
#include "core/messages/request.h"
#include "core/paxos/value.h"
#include "core/paxoslog/configuration.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {

inline constexpr std::string_view kMembersObjectPrefix = "{members}";
inline bool IsMembersObject(std::string_view name) {
  return name.starts_with(kMembersObjectPrefix);
}
// Whether the object belongs to the store itself, so that no client may see it.
inline bool IsInternalObject(std::string_view name) {
  return IsMembersObject(name) || IsDefaultObject(name);
}
// Returns the name of the shard's members object: the prefix, followed by the smallest number with
// which the name hashes to this shard.
std::string MembersObjectOf(const Placement& placement, ShardId shard);
std::vector<NodeId> KeepersOf(const Placement& placement, ShardId shard, const Configuration& now);

// Returns a request that writes `next` if the object still holds `now`.
Request ReplaceConfiguration(const std::string& object, const Configuration& now,
                             const Configuration& next);
// Decodes the configuration in a value of the members object. Returns nullopt for null and for a
// skip value.
std::optional<Configuration> ConfigurationIn(const ValuePtr& value);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_MEMBERS_OBJECT_H_
