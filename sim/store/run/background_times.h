// Upper bounds on the time that a healthy cluster needs for its background work. They are computed
// from the settings and the amount of data, so that they also hold for randomly drawn settings.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BACKGROUND_TIMES_H_
#define PAXOSSTORE_SIM_STORE_RUN_BACKGROUND_TIMES_H_

#include "core/runtime/runtime.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {

// Upper bounds on the duration of one full pass of each background task, over all objects that
// exist when the bounds are computed.
struct BackgroundTimes {
  // The time for a replica to send a peer the versions of all its objects.
  Duration anti_entropy_round;
  // The time for a replica to read all its objects back from its log, to find damage.
  Duration scrub_round;
  // The time for a replica to compare its elements (such as hash fields) with those of the other
  // replicas.
  Duration compare_round;
  // The time for a replica to list all objects and recover each one, after a lost disk or a
  // membership change.
  Duration inventory;
  // The time for a replica to copy all elements (such as hash fields) from the other replicas.
  Duration copy;
  // The time until all tombstones (records of deleted objects) are removed.
  Duration collection;

  // Returns a time in which every difference between the replicas is found and repaired. A replica
  // draws its partner for anti-entropy, and the partner may be behind too, so this takes some
  // rounds.
  Duration Convergence() const {
    return anti_entropy_round * 8 + (compare_round + inventory + copy) * 2;
  }
};

BackgroundTimes BackgroundTimesOf(ObservedCluster& cluster);

// A step of anti-entropy, scrubbing and comparing that comes this rarely does not help the clients
// of a run. The same is true in a large store, where a round takes hours.
inline constexpr Duration kSlowRepairEvery = Seconds(24);
// Returns true if background repair is at least that slow. The run then makes its demands on reads
// and writes before it waits for any repair.
bool HasSlowRepair(const WorldOptions& options);

// Returns the longest time of one round trip between two nodes and one sync, without faults.
Duration ExchangeTime(const WorldOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BACKGROUND_TIMES_H_
