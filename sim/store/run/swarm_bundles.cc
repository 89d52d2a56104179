// A swarm draws how requests are bundled (core/messages/bundle.h).
#include <algorithm>

#include "core/replica/context/shard_options.h"
#include "core/wire/frame.h"
#include "sim/store/run/swarm.h"
#include "sim/store/run/swarm_focus.h"
#include "sim/store/run/thresholds.h"

namespace paxosstore::sim {
namespace {

// Makes the clients use `objects` objects of strings, each mostly at one node.
void UseManyStrings(RandomStream& random, uint32_t objects, Scenario* scenario) {
  WorkloadSpec& workload = scenario->workload;
  workload.objects = objects;
  workload.of_ten = {};
  workload.hot = {random.Below(2), 32};
  workload.home_nodes = random.Below(3) == 0 ? 2 : 1;
  workload.sticky = {14 + random.Below(3), 16};
  workload.sizes.value_bytes = std::min(workload.sizes.value_bytes, 256u);
  workload.use = {};
  // Tiny queues would refuse most of the requests, and tiny steps of repair would take too long.
  ShardOptions& shard = *scenario->world.shard;
  const ShardOptions usual;
  shard.queue_total_max = usual.queue_total_max;
  shard.anti_entropy_objects = usual.anti_entropy_objects;
  shard.inventory_rate = usual.inventory_rate;
  KeepUsualThresholds(ThresholdInfo::kShard, scenario);
  if (random.Below(4) == 0) shard.resident_objects_max = 1u << random.Below(5);
}

void DrawLongPipelines(RandomStream& random, Scenario* scenario) {
  WorkloadSpec& workload = scenario->workload;
  workload.pipeline_max = 16u << random.Below(4);
  UseManyStrings(random, workload.pipeline_max + 16, scenario);
  workload.clients = std::min(workload.clients, 3u);
  workload.think = Milliseconds(workload.pipeline_max);
  workload.use.pipelines = {3, 4};
}

// The proposer's disk often stalls, so its bundles stay open while a voter loses its disk and
// returns. The usual mix of faults hardly ever fits both into the short life of a bundle.
void DrawLossAmidBundles(Scenario* scenario) {
  SetShape(scenario, 3);
  scenario->buggify = Ratio{0, 100};
  WorldOptions& world = scenario->world;
  *world.shard = {.resend_after = Milliseconds(120)};
  KeepUsualThresholds(ThresholdInfo::kShard, scenario);
  world.link = {};
  world.disk.sync_latency = {Milliseconds(1), {}, {}, {}};
  scenario->workload.objects = 200;
  FaultSpec& faults = scenario->faults;
  faults["disk_stalls"] = RateOf(200, 200);
  faults["disk_stalls"].nodes = 0b001;
  faults["wipes"] = RateOf(300, 8);
  faults["wipes"].nodes = 0b100;
}

}  // namespace

void DrawWideBundlesRun(RandomStream& random, Scenario* scenario) {
  WorkloadSpec& workload = scenario->workload;
  workload.clients = 24u << random.Below(scenario->world.nodes <= 5 ? 3 : 1);
  UseManyStrings(random, workload.clients * 2, scenario);
  // The clients begin at most 1,000 operations or pipelines in a second.
  workload.wave_every = Milliseconds(workload.clients);
  workload.think = workload.wave_every / 4;
  // That load writes up to 1 MB a second to each log. With one sync for each commit group, smaller
  // groups would make the log fall behind for ever.
  WorldOptions& world = scenario->world;
  while (Microseconds(static_cast<int64_t>(world.store.group_bytes_max)) <
         world.disk.sync_latency.base)
    world.store.group_bytes_max *= 2;
  workload.use.pipelines = {random.Below(3), 16};
  scenario->fault_time = std::min(scenario->fault_time, Seconds(3));
  if (random.Below(3) == 0) DrawLossAmidBundles(scenario);
}

void DrawBundles(RandomStream& random, Scenario* scenario) {
  WorldOptions& world = scenario->world;
  if (scenario->level == Level::kNodes) {
    if (random.Below(8) == 0) DrawLongPipelines(random, scenario);
  } else if (world.nodes > 1 && random.Below(8) == 0) {
    world.old_protocol = kOldestProtocolVersion - 1;
  }
  const uint64_t eighth = random.Below(8);
  const bool is_wide = scenario->workload.home_nodes > 0;
  if (eighth < 2 && !is_wide) world.shard->bundle_items_max = 0;
  if (eighth == 2) world.shard->bundle_items_max = static_cast<uint32_t>(1 + random.Below(4));
}

}  // namespace paxosstore::sim
