// Checks that the cost of a small operation does not depend on the size of its object. The objects
// of a run are too small to show that.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_COSTS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_COSTS_H_

#include <cstdint>

#include "sim/store/oracles/shadow/shadow_context.h"

namespace paxosstore::sim {

// Reads and changes a large object in a random engine, and reports failures to `context`.
void ProbeEngineCosts(const ShadowContext& context, uint64_t seed);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_ENGINE_COSTS_H_
