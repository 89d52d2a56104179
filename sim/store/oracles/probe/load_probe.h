// Lets the engines of a shard continue on a copy of its disk, with the settings of the run. One of
// them gets many random batches, in rounds with one fault each.
//
// In a run, an engine gets few batches between two faults, the other replicas repair whatever it
// loses, and any damage excuses it from then on. The probe knows each fault exactly, so it allows
// only the losses that the engine's README names for that fault.
//
// The small settings of a run make an engine flush and merge all the time, which hides needless
// work. So some probes also put a light load on an engine with the default settings.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_LOAD_PROBE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_LOAD_PROBE_H_

#include <paxsim/sim_disk_file.h>

#include <cstdint>

#include "sim/store/library.h"
#include "sim/store/oracles/shadow/engine_shadow.h"
#include "sim/store/oracles/shadow/shadow_context.h"
#include "storage/engines/engine_options.h"

namespace paxosstore::sim {

// Runs the probe on the durable content of `files`, and reports failures to `context`.
// REQUIRES: the files are undamaged, and `shadow` describes them.
void ProbeEnginesUnderLoad(const SimDirectory::Names& files, const storage::EngineOptions& options,
                           const EngineShadow& shadow, const ShadowContext& context, uint64_t seed);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_LOAD_PROBE_H_
