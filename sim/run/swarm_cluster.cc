// A swarm draws the shape of the cluster and the speed of its machines.
#include <algorithm>

#include "sim/run/swarm.h"

namespace paxosstore::sim {

void DrawCluster(RandomStream& random, Scenario* scenario) {
  WorldOptions* world = &scenario->world;
  const uint32_t size = random.Below(3) == 0 ? 5 : 3;
  if (!HasZones(*world)) (world->founders > 0 ? world->founders : world->nodes) = size;
  world->nodes = std::max(world->nodes, world->founders);
  world->shards = static_cast<uint32_t>(1 + random.Below(2));
  if (random.Below(3) == 0) world->shard.batch_commands_max = 1 + random.Below(3);
  if (random.Below(4) == 0) world->shard.queue_per_object_max = 1 + random.Below(4);
  if (random.Below(3) == 0) world->shard.resident_objects_max = random.Below(4);
  if (random.Below(4) == 0) world->shard.request_window = 1 + random.Below(4);
  if (random.Below(3) == 0) world->shard.anti_entropy_objects = 1 + random.Below(3);
  world->disk.sync_latency.base = Microseconds(20 << random.Below(6));
  world->link.latency.base = Microseconds(20 << random.Below(8));
  world->link.latency.jitter = Microseconds(20 << random.Below(8));
  if (random.Below(4) == 0) world->shard.request_timeout = Milliseconds(100 << random.Below(4));
  if (random.Below(3) == 0) world->shard.unanimous_writes = false;
}

}  // namespace paxosstore::sim
