// What an operator asks of the members of a shard, and is told about them.
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MEMBER_CHANGE_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MEMBER_CHANGE_H_

#include <cstdint>
#include <vector>

#include "absl/status/statusor.h"
#include "core/paxoslog/configuration.h"

namespace paxosstore {

struct MemberChange {
  enum class Kind : uint8_t {
    kAdd,
    kRemove,   // the node leaves the cluster, and keeps its files
    kRelease,  // the node gives this shard away, deletes it, and may get it again
  };
  Kind kind = Kind::kAdd;
  Member member;  // to leave, it needs only its id
};

// The next configuration on the way; `now` itself if the change has been made. FailedPrecondition,
// with the reason, if it is not allowed.
absl::StatusOr<Configuration> AfterChange(const Configuration& now, const MemberChange& change);

// As one replica sees it.
struct Membership {
  Configuration configuration;
  uint64_t blank = 0;              // while it waits to be added: what Member::blank has to be
  std::vector<NodeId> taken_over;  // members that have taken over all objects
  uint64_t objects_taken = 0;      // by this one, so far
  uint64_t objects = 0;            // that it holds
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MEMBER_CHANGE_H_
