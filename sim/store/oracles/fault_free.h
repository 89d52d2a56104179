// Preconditions of the promises that the store makes only while nothing goes wrong.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_FAULT_FREE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_FAULT_FREE_H_

#include <string_view>

#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {

// Returns true if the links lose nothing, and every node has been healthy from some time before
// `since` until now. That time lets the nodes notice each other. One node may be in a planned stop,
// and the members may change.
bool IsFaultFreeSince(ObservedCluster& cluster, Instant since);

// Returns true if, since `since`, the cluster has had no fault (IsFaultFreeSince) and the store has
// taken no rare action on purpose (core/base/buggify.h), and if all nodes serve now.
bool IsUndisturbedSince(ObservedCluster& cluster, Instant since);

// Returns true if the cluster has bootstrapped, no node has ever had a fault, and the store has
// never taken a rare action on purpose (core/base/buggify.h).
bool WasNeverDisturbed(ObservedCluster& cluster);

// Returns the longest time that a message, a sync and the answer take without faults.
Duration LongestRoundTrip(const WorldOptions& options);

// Returns the id of the newest configuration of the object's shard.
ConfigurationId ConfigurationOfObject(const ObservedCluster& cluster, std::string_view object);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_FAULT_FREE_H_
