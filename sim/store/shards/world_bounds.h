// Derives the bounds of the oracle "no gap" from the options of a world.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_WORLD_BOUNDS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_WORLD_BOUNDS_H_

#include "sim/store/oracles/gap_bounds.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {

GapBounds GapBoundsOf(const WorldOptions& options);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_WORLD_BOUNDS_H_
