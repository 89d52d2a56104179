// The actions of a PaxosStore node that can trigger the injection of a fault.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_STORE_MILESTONES_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_STORE_MILESTONES_H_

#include <paxsim/milestone.h>

#include "sim/store/library.h"

namespace paxosstore::sim {

namespace milestones {
// The node promises a ballot in memory. This milestone and the next ones are the steps of Paxos for
// one entry of one object.
inline constexpr Milestone kPromises("promises");
// The node accepts a value in memory.
inline constexpr Milestone kAccepts("accepts");
// A promise of the node becomes durable on its disk.
inline constexpr Milestone kStoresPromise("stores promise");
// An accepted value of the node becomes durable on its disk.
inline constexpr Milestone kStoresAccept("stores accept");
// The node's record that an entry is chosen becomes durable on its disk.
inline constexpr Milestone kStoresChosen("stores chosen");
// The node learns that an entry is chosen.
inline constexpr Milestone kLearns("learns");
// The node recovers an object when it starts.
inline constexpr Milestone kRecovers("recovers");
// The node sends a client the answer to a request on an object.
inline constexpr Milestone kAnswers("answers");
// The removal of an object's record becomes durable on the node's disk.
inline constexpr Milestone kRemovesObject("removes an object");

// The node forwards a client's request. This milestone and the next ones each stand for sending one
// kind of message.
inline constexpr Milestone kForwards("forwards");
inline constexpr Milestone kAnswersForwarded("answers a forwarded request");
inline constexpr Milestone kAsksForElements("asks for elements");
inline constexpr Milestone kGivesElements("gives elements");
inline constexpr Milestone kAsksToRejoin("asks to rejoin");
inline constexpr Milestone kAnswersRejoin("answers a rejoin");
inline constexpr Milestone kAsksForList("asks for a list");
inline constexpr Milestone kGivesList("gives a list");
inline constexpr Milestone kComparesVersions("compares versions");

// The node promises or accepts a proposal for a new configuration. This milestone and the next ones
// are the steps of a change of members, in their order.
inline constexpr Milestone kProposesMembers("proposes members");
// The node's vote on a new configuration, or the configuration itself, becomes durable.
inline constexpr Milestone kStoresMembers("stores members");
inline constexpr Milestone kLearnsMembers("learns members");
// The node begins to use a new configuration for quorums.
inline constexpr Milestone kSwitchesMembers("switches members");
// The node announces that it has finished its state transfer for a new configuration.
inline constexpr Milestone kTakesOver("takes over");
// The node begins to delete a replica that it has given away.
inline constexpr Milestone kClosesReplica("closes its replica");
}  // namespace milestones

// All milestones that a node of the store reaches. NeedsReports depends on their order.
inline constexpr Milestone kStoreMilestones[] = {
    milestones::kSends,
    milestones::kPromises,
    milestones::kAccepts,
    milestones::kStoresPromise,
    milestones::kStoresAccept,
    milestones::kStoresChosen,
    milestones::kLearns,
    milestones::kRecovers,
    milestones::kAnswers,
    milestones::kRemovesObject,
    milestones::kForwards,
    milestones::kAnswersForwarded,
    milestones::kAsksForElements,
    milestones::kGivesElements,
    milestones::kAsksToRejoin,
    milestones::kAnswersRejoin,
    milestones::kAsksForList,
    milestones::kGivesList,
    milestones::kComparesVersions,
    milestones::kProposesMembers,
    milestones::kStoresMembers,
    milestones::kLearnsMembers,
    milestones::kSwitchesMembers,
    milestones::kTakesOver,
    milestones::kClosesReplica,
    milestones::kStarts,
    milestones::kReads,
    milestones::kAsksForSync,
    milestones::kSyncs,
    milestones::kChangesFiles,
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_STORE_MILESTONES_H_
