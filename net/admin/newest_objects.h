// Finds the newest state of each object in several copies of a shard.
//
// This is the latest entry of the object that any copy knows to be chosen. If a copy has accepted a
// value for the next entry, that value counts instead: replicas whose copies are missing may have
// chosen and acknowledged it.
#ifndef PAXOSSTORE_NET_ADMIN_NEWEST_OBJECTS_H_
#define PAXOSSTORE_NET_ADMIN_NEWEST_OBJECTS_H_

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"
#include "core/runtime/system.h"
#include "net/admin/replica_copy.h"

namespace paxosstore::admin {

// The on-disk replicas of one shard, opened from the data directories of any number of nodes.
using CopiesOfShard = std::vector<std::unique_ptr<ReplicaCopy>>;
// Opens the replicas in `data_dirs` read-only and returns them grouped by shard. Returns
// FailedPrecondition if a node is running in one of the directories. Returns InvalidArgument if the
// directories belong to different clusters, if a shard is missing, or if only other nodes hold a
// shard.
[[nodiscard]] absl::StatusOr<std::vector<CopiesOfShard>> OpenCopies(
    System& system, const std::vector<std::string>& data_dirs);

// Returns whether every slot of the shard has at least one copy that is complete and does not
// predate the slot's last move between nodes.
bool AreWhole(const CopiesOfShard& copies, const Configuration& initial_members);

// Returns whether `copies` contains, for every slot of the shard, complete copies from a majority
// of the slot's replicas.
bool AreMajority(const CopiesOfShard& copies, const Configuration& initial_members);

struct NewestObject {
  std::string name;
  EntryId entry;
  ValuePtr value;
  // The object's decoded state. The keys of a {tag} object may be stored in `elements` instead.
  model::ObjectState state;
  // All separately stored parts of the object, such as the fields of a hash.
  ElementOverlay elements;
  // True if a replica had accepted `value`, but no copy knows that Paxos chose it.
  bool finished = false;
  // True if no replica's copy has all elements (such as hash fields) of the object. The fields
  // above then have what has survived (object_salvage.h), and the next two say what has not.
  bool incomplete = false;
  struct DamagedKey {
    std::string key;
    uint64_t elements_before = 0, elements_now = 0;
  };
  std::vector<DamagedKey> damaged_keys;
  uint64_t unnamed_keys_lost = 0;  // a lower bound on the keys that are lost with their names
  // True if no replica's copy has a readable state of the object, so only `name` is known.
  bool unreadable = false;
};

// Calls `visit` with the newest state of each object that was ever written, in name order, until
// `visit` returns an error. If `members` is given, an accepted value is left out where the copies
// of all the object's replicas prove that it was not chosen.
absl::Status ForEachNewest(const CopiesOfShard& copies,
                           absl::FunctionRef<absl::Status(NewestObject)> visit,
                           const Configuration* members = nullptr);

// Returns the internal object with the cluster's declarations, which ForEachNewest leaves out, or
// nullopt if it was never written.
absl::StatusOr<std::optional<NewestObject>> NewestDeclarations(
    const std::vector<CopiesOfShard>& shards);

// Returns the newest configuration that any copy knows, or `last` if none knows a newer one.
Configuration LastMembers(const CopiesOfShard& copies, Configuration last);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_NEWEST_OBJECTS_H_
