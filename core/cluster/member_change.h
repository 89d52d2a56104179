// Membership changes that an operator requests for a shard, and the status reported back.
#ifndef PAXOSSTORE_CORE_CLUSTER_MEMBER_CHANGE_H_
#define PAXOSSTORE_CORE_CLUSTER_MEMBER_CHANGE_H_

#include <cstdint>
#include <vector>

#include "absl/status/statusor.h"
#include "core/paxoslog/configuration.h"

namespace paxosstore {

// One change of a shard's membership: a single node becomes a replica of some hash slots, or stops
// being one.
struct MemberChange {
  enum class Kind : uint8_t {
    kAdd,
    // The node gives up the slots. If it has none left, it leaves the cluster and keeps its files.
    kRemove,
    // The node gives up the slots and deletes their objects, but stays in the cluster and may get
    // the slots again.
    kRelease,
  };
  Kind kind = Kind::kAdd;
  // The node that gains or loses slots. Only its id is needed, unless it is a new member.
  Member member;
  // The hash slots that the node gains or loses. Empty means all slots, which is allowed only if
  // all slots of the shard are on the same nodes.
  SlotSet slots = {};
  // For kAdd, the other nodes in the added node's zone (failure domain). If exactly one of them is
  // among a slot's three replicas, the added node is about to replace it, and the four nodes use
  // joint quorums meanwhile (SlotGroup::handover).
  std::vector<NodeId> same_zone = {};

  // Returns whether this change adds a node to `group`, or removes one, for any of its slots.
  bool Alters(const SlotGroup& group) const;
};

// Returns the next configuration towards `change`, or `now` itself if the change is complete.
// Returns FailedPrecondition with the reason if the change is not allowed. Every quorum of a group
// of the result overlaps with every quorum that its slots have in `now`.
absl::StatusOr<Configuration> AfterChange(const Configuration& now, const MemberChange& change);

// Returns whether `nodes` contains a quorum of the replicas of `group`.
bool IsQuorum(const std::vector<NodeId>& nodes, const SlotGroup& group);
// Returns whether `nodes` contains a quorum of every replica group in `configuration`.
bool IsQuorum(const std::vector<NodeId>& nodes, const Configuration& configuration);

// The membership of a shard as one replica sees it.
struct Membership {
  Configuration configuration;
  // The random id of this replica's empty disk while it waits to be added to the shard, and 0
  // otherwise. The change that adds the replica must record the id as Member::blank.
  uint64_t blank = 0;
  // The members that have finished the state transfer after the last membership change, that is,
  // have durably copied the state of all objects whose replicas changed.
  std::vector<NodeId> taken_over;
  // The number of objects that this replica has confirmed so far in the state transfer after the
  // last membership change.
  uint64_t objects_taken = 0;
  // The number of objects that this replica stores.
  uint64_t objects = 0;
  // The members that replicate the shard's configuration and vote on its changes
  // (members_object.h).
  std::vector<NodeId> keepers = {};
  // For each replica group that this node belongs to, its slots and those of its nodes that are
  // connected and able to vote. Only the server fills this in, for `paxosctl health`.
  std::vector<SlotGroup> voters = {};
  // The number of objects that the state transfer has had to fetch from other replicas.
  uint64_t objects_fetched = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_MEMBER_CHANGE_H_
