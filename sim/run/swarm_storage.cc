// A swarm draws the settings and internal limits of the log and the engines.
#include <algorithm>

#include "sim/run/swarm.h"

namespace paxosstore::sim {

void DrawStorage(RandomStream& random, Scenario* scenario) {
  WorldOptions* world = &scenario->world;
  if (random.Below(3) == 0) world->store.group_bytes_max = 256 << random.Below(4);
  if (random.Below(3) == 0) world->store.syncs_in_flight_max = 2 + random.Below(3);
  world->store.segment_bytes = uint64_t{16} << (10 + random.Below(4));
  if (random.Below(3) == 0) world->store.spare_segments = static_cast<uint32_t>(random.Below(2));
}

}  // namespace paxosstore::sim
