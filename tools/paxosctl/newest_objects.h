// Finds the newest state of each object in several copies of a shard.
//
// This is the latest entry of the object that any copy knows to be chosen. If a copy has accepted a
// value for the next entry, that value counts instead: replicas whose copies are missing may have
// chosen and acknowledged it.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_NEWEST_OBJECTS_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_NEWEST_OBJECTS_H_

#include <memory>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"
#include "tools/paxosctl/replica_copy.h"

namespace paxosstore::paxosctl {

// The copies of one shard, from any nodes.
using CopiesOfShard = std::vector<std::unique_ptr<ReplicaCopy>>;
// The copies of each shard in these data_dirs. FailedPrecondition if a node is running in one of
// them. InvalidArgument if they are of several clusters, if a shard is missing, or if only other
// nodes hold it.
[[nodiscard]] absl::StatusOr<std::vector<CopiesOfShard>> OpenCopies(
    const std::vector<std::string>& data_dirs);

// False if for some slots there are only copies that are incomplete, or older than their last move.
bool AreWhole(const CopiesOfShard& copies, const Configuration& founders);

// False if for some slots the whole copies are those of fewer than a majority of their replicas.
bool AreMajority(const CopiesOfShard& copies, const Configuration& founders);

struct NewestObject {
  std::string name;
  EntryId entry;
  ValuePtr value;
  model::ObjectState state;  // decoded; the keys of a {tag} may be among the elements
  ElementOverlay elements;   // all of them
  bool finished = false;     // the value was accepted, but it may not have been chosen
  bool incomplete = false;   // no copy has all elements; these are the existing ones
  bool unreadable = false;   // no copy has a state of it that can be read: only the name is known
};

// Calls `visit` for each object that was ever written, in the order of names, until it returns an
// error. If `members` is given, an accepted value is left out where the copies of all its replicas
// prove that it was not chosen.
absl::Status ForEachNewest(const CopiesOfShard& copies,
                           absl::FunctionRef<absl::Status(NewestObject)> visit,
                           const Configuration* members = nullptr);

// The newest configuration that any of them knows; `last` if none has changed.
Configuration LastMembers(const CopiesOfShard& copies, Configuration last);

}  // namespace paxosstore::paxosctl

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_NEWEST_OBJECTS_H_
