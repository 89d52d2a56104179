// Upper bounds on the time that a healthy cluster needs for its background work. They follow from
// the settings and from the amount of data, so that they hold for every seed of a swarm.
#ifndef PAXOSSTORE_SIM_RUN_BACKGROUND_TIMES_H_
#define PAXOSSTORE_SIM_RUN_BACKGROUND_TIMES_H_

#include "core/runtime/time.h"
#include "sim/store/world/world.h"

namespace paxosstore::sim {

// Each bound covers all objects that exist when the bound is computed.
struct BackgroundTimes {
  Duration anti_entropy_round;  // A replica sends a peer the versions of its objects.
  Duration scrub_round;         // A replica reads its objects back from its log.
  Duration compare_round;       // A replica compares its elements with those of the others.
  Duration inventory;           // A replica lists the objects and recovers or takes over each.
  Duration copy;                // A replica copies all elements from the others.
  Duration collection;          // The tombstones are removed.

  // Returns a time in which every difference between the replicas is found and repaired. A replica
  // draws its partner for anti-entropy, and the partner may be behind too, so this takes some
  // rounds.
  Duration Convergence() const {
    return anti_entropy_round * 8 + (compare_round + inventory + copy) * 2;
  }
};

BackgroundTimes BackgroundTimesOf(World& world);

// Returns the longest time of one round trip between two nodes and one sync, without faults.
Duration ExchangeTime(const WorldOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_BACKGROUND_TIMES_H_
