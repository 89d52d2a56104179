// The purposes of all random choices that a run of the store makes.
#ifndef PAXOSSTORE_SIM_STORE_RUN_STORE_PURPOSES_H_
#define PAXOSSTORE_SIM_STORE_RUN_STORE_PURPOSES_H_

#include <paxsim/buggify.h>
#include <paxsim/computer.h>
#include <paxsim/decisions.h>
#include <paxsim/sim_disk.h>
#include <paxsim/sim_network.h>

#include "sim/store/clients/workload/client_draws.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// The purposes that a scenario can restrict (Scenario::only), in the order of their numbers.
inline constexpr Purpose kStorePurposes[] = {
    purposes::kLoss,       purposes::kDuplicate,  purposes::kDelay,       purposes::kReorder,
    purposes::kCorrupt,    purposes::kSyncTime,   purposes::kCrashNames,  purposes::kCrashPages,
    purposes::kFailedSync, purposes::kDiskRead,   purposes::kStrayWrite,  purposes::kRot,
    purposes::kThink,      purposes::kCommand,    purposes::kNode,        purposes::kAbandon,
    purposes::kRetryPause, purposes::kClientLoss, purposes::kClientDelay, purposes::kBuggify,
    kPurposesOfDraws[0],   kPurposesOfDraws[1],   kPurposesOfDraws[2],    kPurposesOfDraws[3],
    kPurposesOfDraws[4],
};

// The further purposes that a scenario with whole nodes can restrict.
inline constexpr Purpose kNodePurposes[] = {purposes::kClientManner, purposes::kThreadDelay};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_STORE_PURPOSES_H_
