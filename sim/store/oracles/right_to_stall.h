// Decides whether a store may leave requests unanswered after all faults have ended. It may do so
// only if no majority of an object's replicas can vote. Any other stall is a liveness failure.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_RIGHT_TO_STALL_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_RIGHT_TO_STALL_H_

#include <string>
#include <vector>

#include "core/base/ids.h"

namespace paxosstore::sim {

// Whether a replica is able to vote, according to the simulator and not to the store's own view.
enum class Ability : uint8_t {
  kVotes,    // The replica runs on an intact disk, so it has to vote.
  kDown,     // The replica was not restarted.
  kPaused,   // The replica is paused.
  kDamaged,  // Its disk has lost confirmed data, so the replica may refuse to work at any time.
};

struct ReplicaAbility {
  NodeId node;
  Ability ability = Ability::kVotes;
};

// Returns true if fewer than a majority of `replicas`, which belong to one object, can vote.
bool MayStall(const std::vector<ReplicaAbility>& replicas);

// Describes which replicas were able to vote, such as "n1, n3 could have voted; n2 is down".
std::string WhoCouldVote(const std::vector<ReplicaAbility>& replicas);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_RIGHT_TO_STALL_H_
