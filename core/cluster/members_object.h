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

// The name prefix of the internal object in which a shard stores its membership configuration.
inline constexpr std::string_view kMembersObjectPrefix = "{members}";
inline bool IsMembersObject(std::string_view name) {
  return name.starts_with(kMembersObjectPrefix);
}
// The internal object in which the cluster stores its declarations (declaration_record.h).
inline constexpr std::string_view kDeclarationsObject = "{declarations}";
// Returns whether `name` is the name of an object that the store uses internally, and that no
// client may see.
inline bool IsInternalObject(std::string_view name) {
  return name.starts_with('{') &&
         (IsMembersObject(name) || IsDefaultObject(name) || name == kDeclarationsObject);
}
// Returns the name of the internal object that stores the membership of `shard`. It is
// kMembersObjectPrefix, followed by the smallest number with which the name hashes to this shard.
std::string MembersObjectOf(const Placement& placement, ShardId shard);
// Returns the nodes that replicate the shard's configuration under `now`, and so vote on its
// changes.
std::vector<NodeId> KeepersOf(const Placement& placement, ShardId shard, const Configuration& now);

// Returns a compare-and-set request that replaces the membership configuration stored in `object`
// with `next`, if it is still `now`.
Request ReplaceConfiguration(const std::string& object, const Configuration& now,
                             const Configuration& next);
// Decodes the membership configuration in `value`, a log value of the internal object that stores
// it. Returns nullopt if `value` is null or is a placeholder without keys (Value::skips).
std::optional<Configuration> ConfigurationIn(const ValuePtr& value);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_MEMBERS_OBJECT_H_
