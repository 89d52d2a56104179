// Opens the engines of a shard on an image of its disk, outside the run, and checks them with a
// copy of the shard's shadow (sim/store/shadow/checked_engine.h).
#ifndef PAXOSSTORE_SIM_STORE_PROBE_ENGINE_PROBE_H_
#define PAXOSSTORE_SIM_STORE_PROBE_ENGINE_PROBE_H_

#include "sim/kernel/sim_random.h"
#include "sim/store/probe/image_disk.h"
#include "sim/store/shadow/engine_shadow.h"
#include "sim/store/shadow/shadow_context.h"
#include "storage/engines/engine_options.h"

namespace paxosstore::sim {

inline constexpr char kSpaceGivenBackName[] = "space is given back";

// Checks that the engines open, that each object is in a state that a crash may leave, and that its
// elements are those of that state.
void ProbeEngines(DiskImage image, const storage::EngineOptions& options, EngineShadow shadow,
                  const ShadowContext& context, RandomStream& random);

// Oracle "space is given back": drops all objects while the engines are short of disk space. Then
// the engines must come to rest, and must have removed the files that held the elements. REQUIRES:
// the image is undamaged.
void ProbeEngineSpace(DiskImage image, const storage::EngineOptions& options, EngineShadow shadow,
                      const ShadowContext& context);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_PROBE_ENGINE_PROBE_H_
