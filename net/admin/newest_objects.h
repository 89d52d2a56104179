// Finds the newest state of each object in several copies of a shard.
//
// This is the latest entry of the object that any copy knows to be chosen. If a copy has accepted a
// value for the next entry, that value counts instead: replicas whose copies are missing may have
// chosen and acknowledged it.
#ifndef PAXOSSTORE_NET_ADMIN_NEWEST_OBJECTS_H_
#define PAXOSSTORE_NET_ADMIN_NEWEST_OBJECTS_H_

#include <memory>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"
#include "net/admin/replica_copy.h"

namespace paxosstore::admin {

// The copies of one shard, from any nodes.
using CopiesOfShard = std::vector<std::unique_ptr<ReplicaCopy>>;
// Opens the copies of each shard in these data_dirs. FailedPrecondition if a node is running in one
// of them. InvalidArgument if they belong to different clusters, if a shard is missing, or if only
// other nodes hold it.
[[nodiscard]] absl::StatusOr<std::vector<CopiesOfShard>> OpenCopies(
    const std::vector<std::string>& data_dirs);

// Returns false if, for some slots, every copy is incomplete or predates the slots' last move.
bool AreWhole(const CopiesOfShard& copies, const Configuration& initial_members);

// Returns false if, for some slots, fewer than a majority of the replicas have a whole copy here.
bool AreMajority(const CopiesOfShard& copies, const Configuration& initial_members);

struct NewestObject {
  std::string name;
  EntryId entry;
  ValuePtr value;
  model::ObjectState state;  // decoded; the keys of a {tag} may be among the elements
  ElementOverlay elements;   // all elements of the object
  bool finished = false;     // the value was accepted, but it may not have been chosen
  bool incomplete = false;   // no copy has all elements
  bool unreadable = false;   // no copy has a readable state; only the name is known
};

// Calls `visit` for each object that was ever written, in the order of names, until it returns an
// error. If `members` is given, an accepted value is left out where the copies of all its replicas
// prove that it was not chosen.
absl::Status ForEachNewest(const CopiesOfShard& copies,
                           absl::FunctionRef<absl::Status(NewestObject)> visit,
                           const Configuration* members = nullptr);

// Returns the newest configuration that any copy knows, or `last` if none knows a newer one.
Configuration LastMembers(const CopiesOfShard& copies, Configuration last);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_NEWEST_OBJECTS_H_
