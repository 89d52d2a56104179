// Opens the engines of a shard on an image of its disk, outside the run, and checks them with a
// copy of the shard's shadow (sim/shadow/checked_engine.h).
#ifndef PAXOSSTORE_SIM_PROBE_ENGINE_PROBE_H_
#define PAXOSSTORE_SIM_PROBE_ENGINE_PROBE_H_

#include "sim/probe/image_disk.h"
#include "sim/shadow/engine_shadow.h"
#include "sim/shadow/shadow_context.h"
#include "sim/sim_random.h"
#include "storage/engines/engine_options.h"

namespace paxosstore::sim {

inline constexpr char kSpaceGivenBackName[] = "space is given back";

// Checks that the engines open, that each object is in a state that a crash may leave, and that its
// elements are those of that state.
void ProbeEngines(DiskImage image, const storage::EngineOptions& options, EngineShadow shadow,
                  const ShadowContext& context, RandomStream& random);

// Oracle "space is given back": drops all objects while the engines are short of room. Then the
// engines must come to rest, and must have removed the files that held the elements.
// REQUIRES: the image is undamaged.
void ProbeEngineSpace(DiskImage image, const storage::EngineOptions& options, EngineShadow shadow,
                      const ShadowContext& context);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_PROBE_ENGINE_PROBE_H_
