// The actions of a node that a fault can wait for.
#ifndef PAXOSSTORE_SIM_WORLD_MILESTONE_H_
#define PAXOSSTORE_SIM_WORLD_MILESTONE_H_

#include <cstddef>
#include <cstdint>

namespace paxosstore::sim {

enum class Milestone : uint8_t {
  kNone,
  kSends,  // any message

  // The steps of Paxos for one entry of one object.
  kPromises,
  kAccepts,        // in memory
  kStoresPromise,  // on its disk
  kStoresAccept,
  kStoresChosen,
  kLearns,    // that an entry is chosen
  kRecovers,  // an object, when it starts
  kAnswers,   // a client
  kRemovesObject,

  // The node sends a message of a certain kind.
  kForwards,
  kAnswersForwarded,
  kAsksForElements,
  kGivesElements,
  kAsksToRejoin,
  kAnswersRejoin,
  kAsksForList,
  kGivesList,
  kComparesVersions,

  // The steps of a change of members, in their order.
  kProposesMembers,  // it promises or accepts for the object that holds the configuration
  kStoresMembers,    // such a vote has become durable
  kLearnsMembers,
  kSwitchesMembers,  // it begins to count quorums by a new configuration
  kTakesOver,        // it announces that it has taken over all objects
  kClosesReplica,    // it begins to delete a replica that it has given away

  // The process and its disk.
  kStarts,
  kReads,
  kAsksForSync,
  kSyncs,         // some data has become durable
  kChangesFiles,  // it asks for a sync of the directory after it created, renamed or removed a file
};
inline constexpr size_t kMilestones = static_cast<size_t>(Milestone::kChangesFiles) + 1;

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORLD_MILESTONE_H_
