// What an operator asks of the members of a shard, and is told about them.
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MEMBER_CHANGE_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MEMBER_CHANGE_H_

#include <cstdint>
#include <vector>

#include "absl/status/statusor.h"
#include "core/paxoslog/configuration.h"

namespace paxosstore {

// One node gets slots, or gives them away.
struct MemberChange {
  enum class Kind : uint8_t {
    kAdd,
    kRemove,   // if it holds nothing afterwards, it leaves the cluster, and keeps its files
    kRelease,  // it deletes their objects, and may get them again
  };
  Kind kind = Kind::kAdd;
  Member member;       // only a new one needs more than its id
  SlotSet slots = {};  // empty: all, of a shard that has one group
  // For kAdd: the other nodes of the new node's zone. A group of three that has exactly one of them
  // begins a handover between the two (SlotGroup::handover).
  std::vector<NodeId> same_zone = {};

  bool Alters(const SlotGroup& group) const;
};

// The next configuration on the way; `now` itself if the change has been made. FailedPrecondition,
// with the reason, if it is not allowed. `of_shard`: Placement::SlotsOf. Every quorum of a group
// of the result overlaps with every quorum that its slots have `now`.
absl::StatusOr<Configuration> AfterChange(const Configuration& now, const MemberChange& change,
                                          const SlotSet& of_shard = SlotSet::All());

// Whether `nodes` has a quorum of the group; of each group.
bool IsQuorum(const std::vector<NodeId>& nodes, const SlotGroup& group);
bool IsQuorum(const std::vector<NodeId>& nodes, const Configuration& configuration);

// As one replica sees it.
struct Membership {
  Configuration configuration;
  uint64_t blank = 0;                // while it waits to be added: what Member::blank has to be
  std::vector<NodeId> taken_over;    // members that have taken over all objects
  uint64_t objects_taken = 0;        // by this one, so far
  uint64_t objects = 0;              // that it holds
  std::vector<NodeId> keepers = {};  // members_object.h
  // For each group that it holds: the slots, and the nodes that vote and are connected. Only the
  // server fills this in, for `paxosctl health`.
  std::vector<SlotGroup> voters = {};
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MEMBER_CHANGE_H_
