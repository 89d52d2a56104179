// A swarm draws the shape of the cluster and the speed of its links and disks.
#include <cstdint>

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

}  // namespace paxosstore::sim
