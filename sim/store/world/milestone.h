// The actions of a node that can trigger the injection of a fault.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_MILESTONE_H_
#define PAXOSSTORE_SIM_STORE_WORLD_MILESTONE_H_

#include <cstddef>
#include <cstdint>

namespace paxosstore::sim {

enum class Milestone : uint8_t {
  kNone,
  kSends,  // The node sends any message.

  // The node promises a ballot in memory. This value and the next ones are the steps of Paxos for
  // one entry of one object.
  kPromises,
  kAccepts,  // The node accepts a value in memory.
  // A promise of the node becomes durable on its disk.
  kStoresPromise,
  kStoresAccept,
  kStoresChosen,
  kLearns,    // The node learns that an entry is chosen.
  kRecovers,  // The node recovers an object when it starts.
  kAnswers,   // The node answers a client.
  kRemovesObject,

  // The node forwards a client's request. This value and the next ones each stand for sending one
  // kind of message.
  kForwards,
  kAnswersForwarded,
  kAsksForElements,
  kGivesElements,
  kAsksToRejoin,
  kAnswersRejoin,
  kAsksForList,
  kGivesList,
  kComparesVersions,

  // The node promises or accepts a proposal for a new configuration. This value and the next ones
  // are the steps of a change of members, in their order.
  kProposesMembers,
  // The node's vote on a new configuration, or the configuration itself, becomes durable.
  kStoresMembers,
  kLearnsMembers,
  kSwitchesMembers,  // The node begins to use a new configuration for quorums.
  // The node announces that it has finished its state transfer for a new configuration.
  kTakesOver,
  kClosesReplica,  // The node begins to delete a replica that it has given away.

  // The node's process starts. The values after this one are operations on its disk.
  kStarts,
  kReads,
  kAsksForSync,
  // Some data becomes durable on the node's disk.
  kSyncs,
  kChangesFiles,  // The node asks for a directory sync after it created, renamed or removed a file.
};
inline constexpr size_t kMilestones = static_cast<size_t>(Milestone::kChangesFiles) + 1;

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_MILESTONE_H_
