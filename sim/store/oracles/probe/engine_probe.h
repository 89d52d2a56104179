// Opens the engines of a shard on an image of its disk, outside the run, and checks them with a
// copy of the shard's shadow (sim/store/oracles/shadow/checked_engine.h).
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_PROBE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_PROBE_H_

#include <paxsim/sim_random.h>

#include "sim/store/library.h"
#include "sim/store/oracles/probe/image_disk.h"
#include "sim/store/oracles/promise.h"
#include "sim/store/oracles/shadow/engine_shadow.h"
#include "sim/store/oracles/shadow/shadow_context.h"
#include "storage/engines/engine_options.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kSpaceGivenBackName, "space is given back",
               "After all objects are dropped, the storage engines finish their background work, "
               "and their files shrink.");

// Opens the storage engines on `image`, and checks them against the model `shadow`: each object
// must be in a state that a crash may leave, and have the data of that state.
void ProbeEngines(DiskImage image, const storage::EngineOptions& options, EngineShadow shadow,
                  const ShadowContext& context, RandomStream& random);

// Checks the oracle "space is given back": opens the engines on `image` as if the disk were nearly
// full, and drops all objects. The engines must then finish their background work and delete the
// files that held the data. REQUIRES: the image is undamaged.
void ProbeEngineSpace(DiskImage image, const storage::EngineOptions& options, EngineShadow shadow,
                      const ShadowContext& context);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_PROBE_H_
