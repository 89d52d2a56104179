// The actions of a node that a fault can wait for.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_MILESTONE_H_
#define PAXOSSTORE_SIM_STORE_WORLD_MILESTONE_H_

#include <cstddef>
#include <cstdint>

namespace paxosstore::sim {

enum class Milestone : uint8_t {
  kNone,
  kSends,  // The node sends any message.

  // The steps of Paxos for one entry of one object.
  kPromises,
  kAccepts,        // The node accepts a value in memory.
  kStoresPromise,  // A promise becomes durable.
  kStoresAccept,
  kStoresChosen,
  kLearns,    // The node learns that an entry is chosen.
  kRecovers,  // The node recovers an object when it starts.
  kAnswers,   // The node answers a client.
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
  kProposesMembers,  // The node promises or accepts for the object that holds the configuration.
  kStoresMembers,    // Such a vote has become durable.
  kLearnsMembers,
  kSwitchesMembers,  // The node begins to use a new configuration for quorums.
  kTakesOver,        // The node announces that it has taken over all objects.
  kClosesReplica,    // The node begins to delete a replica that it has given away.

  // The process and its disk.
  kStarts,
  kReads,
  kAsksForSync,
  kSyncs,         // Some data has become durable.
  kChangesFiles,  // The node asks for a directory sync after it created, renamed or removed a file.
};
inline constexpr size_t kMilestones = static_cast<size_t>(Milestone::kChangesFiles) + 1;

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_MILESTONE_H_
