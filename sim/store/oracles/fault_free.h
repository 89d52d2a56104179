// Preconditions of the promises that the store makes only while nothing goes wrong.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_FAULT_FREE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_FAULT_FREE_H_

#include <paxsim/counts.h>

#include <initializer_list>
#include <string_view>

#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {

// The reason why a case is not judged, as the report shows it, or null if the case is judged.
using Exemption = const char*;

inline constexpr Exemption kRecentFault = "a node has a fault, or has just had one";
inline constexpr Exemption kLossyLinks = "the links of the scenario always lose messages";
inline constexpr Exemption kOtherBuild = "a node runs another build";
inline constexpr Exemption kClusterStarts = "the nodes of a new cluster are still meeting";
inline constexpr Exemption kRareChoiceMade = "a buggify point that affects this rule has fired";
inline constexpr Exemption kMembersChanged = "the members of the shard have changed";
inline constexpr Exemption kMajorityDamaged = "the disks of a majority have lost data";
inline constexpr Exemption kNoHealthyMajority = "no majority of the key's replicas is healthy";

// Counts one case in `tally`. Returns true if it is to be judged, because `exemption` is null.
bool Judges(paxsim::Tally& tally, Exemption exemption);

enum class RareChoice : uint8_t {
#define PAXOSSTORE_BUGGIFY(name, what) name,
#include "core/base/buggify.def"
#undef PAXOSSTORE_BUGGIFY
};

// Returns true if some node has made one of `choices` (core/base/buggify.h) at `since` or later.
bool MadeRareChoice(const ObservedCluster& cluster, Instant since,
                    std::initializer_list<RareChoice> choices);

// Returns true if the links lose nothing, and every node has been healthy from some time before
// `since` until now. That time lets the nodes notice each other. One node may be in a planned stop,
// and the members may change.
bool IsFaultFreeSince(ObservedCluster& cluster, Instant since);

// Returns null if IsFaultFreeSince is true, all nodes serve now, and no rare choice can have
// delayed or ended a request since `since`.
Exemption DisturbanceSince(ObservedCluster& cluster, Instant since);

// Returns true if the replica runs this build, and is not recovering from a loss of its log.
bool HasAllVotes(const ObservedReplica& replica);

// Returns the longest time that a message, a sync and the answer take without faults.
Duration LongestRoundTrip(const WorldOptions& options);

// Returns the id of the newest configuration of the object's shard.
ConfigurationId ConfigurationOfObject(const ObservedCluster& cluster, std::string_view object);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_FAULT_FREE_H_
