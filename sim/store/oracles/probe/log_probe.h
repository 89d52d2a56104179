// Oracle "the log does its background work". A log that stops writing hints, sealing or cleaning
// still answers correctly, and a run is too short to suffer from it. So this probe opens the log on
// an image of a disk, outside the run, and goes on writing random records to it. A copy of the
// shard's shadow (sim/store/oracles/shadow/checked_log.h) checks all reads and restarts.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_LOG_PROBE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_LOG_PROBE_H_

#include <paxsim/sim_random.h>

#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/probe/image_disk.h"
#include "sim/store/oracles/shadow/log_shadow.h"
#include "sim/store/oracles/shadow/shadow_context.h"
#include "storage/options.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kLogWorksName, "the log does its background work",
               "A log writes a usable hint for each full segment, attests and records its end when "
               "it is idle, and keeps its files in proportion to its live data. It reports the "
               "errors of its disk, and survives one wrong read.");

// Checks the oracle on the undamaged `image`, whose content `shadow` describes. Returns null, or
// the reason why it has skipped the check.
Exemption ProbeLogWork(DiskImage image, const storage::StoreOptions& options,
                       const LogShadow& shadow, const ShadowContext& context, RandomStream& random);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_LOG_PROBE_H_
