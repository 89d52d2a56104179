// Membership changes that an operator requests for a shard, and the status reported back.
#ifndef PAXOSSTORE_CORE_CLUSTER_MEMBER_CHANGE_H_
#define PAXOSSTORE_CORE_CLUSTER_MEMBER_CHANGE_H_

#include <cstdint>
#include <vector>

#include "absl/status/statusor.h"
#include "core/paxoslog/configuration.h"

namespace paxosstore {

// One node gets slots, or gives them away.
struct MemberChange {
  enum class Kind : uint8_t {
    kAdd,
    kRemove,   // a node left without slots leaves the cluster and keeps its files
    kRelease,  // the node deletes the objects of the slots, and may get the slots again
  };
  Kind kind = Kind::kAdd;
  Member member;       // only a new member needs more than its id
  SlotSet slots = {};  // empty means all slots; the shard must then have one group
  // For kAdd: the other nodes of the new node's zone. A group of three that has exactly one of them
  // begins a handover between the two (SlotGroup::handover).
  std::vector<NodeId> same_zone = {};

  bool Alters(const SlotGroup& group) const;
};

// Returns the next configuration towards `change`, or `now` itself if the change is complete.
// Returns FailedPrecondition with the reason if the change is not allowed. Every quorum of a group
// of the result overlaps with every quorum that its slots have in `now`.
absl::StatusOr<Configuration> AfterChange(const Configuration& now, const MemberChange& change);

// Returns whether `nodes` contains a quorum of the group, or of every group of the configuration.
bool IsQuorum(const std::vector<NodeId>& nodes, const SlotGroup& group);
bool IsQuorum(const std::vector<NodeId>& nodes, const Configuration& configuration);

// The membership of a shard as one replica sees it.
struct Membership {
  Configuration configuration;
  // While this replica waits to be added, the value that its Member::blank must have.
  uint64_t blank = 0;
  std::vector<NodeId> taken_over;    // members that have taken over all objects
  uint64_t objects_taken = 0;        // objects that this replica has taken over so far
  uint64_t objects = 0;              // objects that this replica holds
  std::vector<NodeId> keepers = {};  // see members_object.h
  // For each group that this replica holds: the slots, and the nodes that vote and are connected.
  // Only the server fills this in, for `paxosctl health`.
  std::vector<SlotGroup> voters = {};
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_MEMBER_CHANGE_H_
