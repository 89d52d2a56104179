// A swarm draws the shape of the cluster and the speed of its links and disks.
#include <algorithm>
#include <cstdint>
#include <type_traits>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/swarm.h"

namespace paxosstore::sim {
namespace {

struct ClusterShape {
  uint32_t weight;
  uint32_t nodes;
  uint32_t initial_members =
      0;  // The number of initial members. If it is not 0, the members can change.
  uint32_t parts = 0;
  bool regions = false;
};

// Small clusters have most of the weight, because they do more for each event.
constexpr ClusterShape kShapes[] = {
    // The members are fixed.
    {.weight = 4, .nodes = 1},
    {.weight = 30, .nodes = 3},
    {.weight = 10, .nodes = 5},
    {.weight = 7, .nodes = 6},
    {.weight = 2, .nodes = 9},
    {.weight = 1, .nodes = 12},
    // Members come and go, and each holds all slots.
    {.weight = 7, .nodes = 5, .initial_members = 3},
    {.weight = 8, .nodes = 7, .initial_members = 3},
    {.weight = 4, .nodes = 7, .initial_members = 5},
    // Slots move between the nodes of each zone.
    {.weight = 6, .nodes = 4, .initial_members = 3, .parts = 2},
    {.weight = 8, .nodes = 6, .initial_members = 3, .parts = 3},
    {.weight = 2, .nodes = 9, .initial_members = 3, .parts = 2},
    {.weight = 4, .nodes = 7, .initial_members = 6, .parts = 4},
    {.weight = 1, .nodes = 11, .initial_members = 9, .parts = 3},
    {.weight = 3, .nodes = 6, .initial_members = 3, .parts = 2, .regions = true},
    // Whole shards move.
    {.weight = 3, .nodes = 6, .initial_members = 3, .parts = 1},
};

const ClusterShape& DrawShape(RandomStream& random) {
  uint64_t total = 0;
  for (const ClusterShape& shape : kShapes) total += shape.weight;
  const ClusterShape* shape = kShapes;
  for (uint64_t drawn = random.Below(total); drawn >= shape->weight; ++shape) {
    drawn -= shape->weight;
  }
  return *shape;
}

}  // namespace

void DrawCluster(RandomStream& random, Scenario* scenario) {
  WorldOptions& world = scenario->world;
  const ClusterShape& shape = DrawShape(random);
  world.nodes = shape.nodes;
  world.initial_members = shape.initial_members;
  world.parts = shape.parts;
  world.between_regions = shape.regions ? Milliseconds(5 << random.Below(3)) : Duration();
  world.shards = shape.nodes <= 6 && random.Below(3) == 0 ? 2 : 1;
  // A change of members needs repair. A single node has no other replica to repair it from.
  world.store.repair = shape.initial_members > 0 || (shape.nodes > 1 && random.Below(8) != 0);
  world.wire = world.wire || random.Below(4) == 0;
  world.disk.sync_latency.base = Microseconds(20 << random.Below(8));
  world.link.latency.base = Microseconds(20 << random.Below(10));
  world.link.latency.jitter = Microseconds(20 << random.Below(8));
}

// A swarm draws the times and rates of a shard. thresholds.def has its sizes and counts.

namespace {

// Changes each setting with the same chance, which the seed draws. So some runs have the defaults
// of a real node, and others have nearly all of them changed.
class SettingDraws {
 public:
  explicit SettingDraws(RandomStream* random)
      : random_(random), chance_{(uint64_t{1} << random->Below(4)) - 1, 10} {}

  // May set `*setting` to `least` plus a number below `values`.
  template <typename Count>
  void Small(Count* setting, uint64_t least, uint64_t values) {
    if (random_->Chance(chance_)) *setting = static_cast<Count>(least + random_->Below(values));
  }
  // May set `*setting` to `least` times one of the first `powers` powers of two.
  template <typename Quantity>
  void Scaled(Quantity* setting, std::type_identity_t<Quantity> least, uint64_t powers) {
    if (random_->Chance(chance_)) *setting = least * (1 << random_->Below(powers));
  }

 private:
  RandomStream* const random_;
  const Ratio chance_;
};

// No time-out is drawn below the time that the links and disks need.
void DrawTimeouts(SettingDraws& draw, WorldOptions* world) {
  const LatencyModel& link = world->link.latency;
  const Duration round_trip =
      (link.base + link.jitter + world->between_regions) * 2 + world->disk.sync_latency.base * 2;
  ShardOptions* shard = &*world->shard;
  draw.Scaled(&shard->request_timeout, std::max(Milliseconds(100), round_trip * 16), 4);
  draw.Scaled(&shard->resend_after, std::max(Milliseconds(4), round_trip), 4);
  draw.Scaled(&shard->backoff, Microseconds(250), 7);
  draw.Scaled(&shard->settle_after, std::max(Milliseconds(15), round_trip * 4), 5);
  draw.Scaled(&shard->heartbeat_every, std::max(Milliseconds(125), round_trip * 4), 3);
  draw.Small(&shard->silent_heartbeats_max, 3, 3);
}

void DrawRepair(SettingDraws& draw, ShardOptions* shard) {
  draw.Scaled(&shard->anti_entropy_every, Milliseconds(60), 4);
  draw.Scaled(&shard->anti_entropy_objects, 1, 4);
  draw.Scaled(&shard->scrub_objects, 1, 4);
  draw.Scaled(&shard->compare_bytes, 64, 8);
  draw.Scaled(&shard->inventory_rate, 100, 6);
  draw.Scaled(&shard->repair_share_percent, 6, 4);
}

// These settings decide how elements get into the engines, and from replica to replica.
void DrawElements(SettingDraws& draw, ShardOptions* shard) {
  draw.Scaled(&shard->copy_bytes_per_second, 16'000, 6);
  draw.Scaled(&shard->apply_after, Milliseconds(1), 10);
}

// In a quarter of the seeds, keys are deleted often and their tombstones are removed soon.
void DrawTombstones(RandomStream& random, Scenario* scenario) {
  if (random.Below(4) != 0) return;
  scenario->world.shard->tombstone_lifetime = Milliseconds(int64_t{10} << random.Below(6));
  WorkloadSpec& workload = scenario->workload;
  workload.slots = static_cast<uint32_t>(1 + random.Below(3));
  std::erase_if(workload.mix, [](const CommandWeight& one) { return one.command == "del"; });
  workload.mix.push_back({"del", 40});
}

}  // namespace

void DrawSettings(RandomStream& random, Scenario* scenario) {
  ShardOptions* shard = &*scenario->world.shard;
  SettingDraws draw(&random);
  DrawTimeouts(draw, &scenario->world);
  DrawRepair(draw, shard);
  DrawElements(draw, shard);
  if (random.Below(4) == 0) shard->unanimous_writes = false;
  DrawTombstones(random, scenario);
}

}  // namespace paxosstore::sim
