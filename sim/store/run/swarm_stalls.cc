// A swarm draws runs in which a stall cannot hide. The oracle "no gap" judges only nodes that have
// been healthy for a while, and with many fault families at once hardly any node is. So in some
// runs all faults hit one node, and the other nodes are judged all the time.
#include <algorithm>
#include <cstdint>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/end_phases.h"
#include "sim/store/run/swarm_focus.h"

namespace paxosstore::sim {
namespace {

// A slow disk or link takes up to this much longer.
constexpr Duration kLimpBy = Milliseconds(50);

uint32_t InitialMembersOf(const WorldOptions& world) {
  return world.initial_members > 0 ? world.initial_members : world.nodes;
}

NodeId DrawVictim(RandomStream& random, const WorldOptions& world) {
  return NodeId(static_cast<uint32_t>(1 + random.Below(InitialMembersOf(world))));
}

// One node has one fault from early in the run until the calm phase.
void AddLastingFault(RandomStream& random, Scenario* scenario) {
  const WorldOptions& world = scenario->world;
  const NodeId node = DrawVictim(random, world);
  const uint32_t victim = 1u << (node.value() - 1), others = ((1u << world.nodes) - 1) & ~victim;
  const Fault faults[] = {
      {.kind = faults::kCrash, .node = node},
      {.kind = faults::kPause, .node = node},
      {.kind = faults::kIsolate, .node = node},
      {.kind = faults::kBlockOneWay, .nodes = victim},
      {.kind = faults::kBlockOneWay, .nodes = others},
      {.kind = faults::kSlowDisk, .node = node, .length = kLimpBy},
      {.kind = faults::kSlowLink, .node = node, .nodes = others, .length = kLimpBy},
  };
  // Each late message of a node behind a slow link makes the others ask it first again, so about
  // half of their reads take a second round trip.
  Fault fault = faults[random.Below(std::size(faults) - (world.full_pace ? 1 : 0))];
  fault.at = Instant() + random.Between(Milliseconds(200), Milliseconds(400));
  if (world.nodes > 1) scenario->events.push_back(fault);
}

// One node fails and returns again and again.
void AddRecurringFaults(RandomStream& random, Scenario* scenario) {
  FaultSpec& faults = scenario->faults;
  const uint32_t victim = 1u << (DrawVictim(random, scenario->world).value() - 1);
  faults.crash_all_nodes = {};
  for (FaultRate* rate : {&faults["crashes"], &faults["pauses"], &faults["disk_stalls"],
                          &faults["connection_resets"]}) {
    if (random.Below(2) != 0) continue;
    *rate = {.every = Milliseconds(250 << random.Below(3)),
             .length_min = Milliseconds(10),
             .length_max = Milliseconds(100 << random.Below(5)),
             .nodes = victim};
  }
}

// Merged writes often exceed the size limit, and broken connections leave their outcome in doubt.
// Their replica then has to cancel them before it runs their parts separately.
void OverfillMergedWrites(Scenario* scenario) {
  scenario->world.shard->object_bytes_max = 2048;
  scenario->workload.clients = 9;
  scenario->workload.mix = {{"get", 1}, {"append", 12}, {"set", 1}};
  scenario->workload.sizes.value_bytes = 2500;
  scenario->faults["connection_resets"] = RateOf(30, 1);
}

// The disks of all nodes but one are full, for so long that all nodes have learned of it.
void FillMostDisks(RandomStream& random, Scenario* scenario) {
  WorldOptions& world = scenario->world;
  const NodeId spared = DrawVictim(random, world);
  world.shard->heartbeat_every = std::min(world.shard->heartbeat_every, Milliseconds(250));
  scenario->workload.think = std::max(scenario->workload.think, Milliseconds(16));
  for (NodeId node(1); node.value() <= world.nodes; node = node.Next()) {
    if (node == spared) continue;
    scenario->events.push_back(
        {.at = Instant() + Milliseconds(300), .kind = faults::kFullDisk, .node = node});
  }
}

// The last old node is upgraded. It writes the new data format before the others know of that.
void FinishUpgrade(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  scenario->world.old_data_format = static_cast<uint32_t>(12 + random.Below(3));
  scenario->workload = {.clients = 6,
                        .objects = 12,
                        .tagged_of_ten = random.Below(2) == 0 ? 0u : 5u,
                        .mix = {{"get", 1}, {"set", 2}, {"del", 1}},
                        .think = Milliseconds(30)};
  scenario->events.push_back({.at = Instant() + random.Between(Seconds(1), Milliseconds(1200)),
                              .kind = faults::kExchangeBuild,
                              .node = NodeId(1)});
  scenario->fault_time = Seconds(3);
}

}  // namespace

void DrawQuietRun(RandomStream& random, Scenario* scenario) {
  const uint64_t kind = random.Below(9);
  if (kind < 2) AddLastingFault(random, scenario);
  if (kind >= 2 && kind < 4) AddRecurringFaults(random, scenario);
  if (kind == 4 || kind == 5) FillMostDisks(random, scenario);
  if (kind == 6) FinishUpgrade(random, scenario);
}

// Clients rarely compete, and the settings are those of a real node. So most requests have to take
// the fewest round trips, whatever fault one node has.
void DrawPacedRun(RandomStream& random, Scenario* scenario) {
  WorldOptions& world = scenario->world;
  const bool unanimous_writes = world.shard->unanimous_writes;
  *world.shard = {.unanimous_writes = unanimous_writes};
  world.store.group_bytes_max = storage::StoreOptions().group_bytes_max;
  world.store.segment_bytes = std::max<uint64_t>(world.store.segment_bytes, 64 << 10);
  scenario->faults = {};  // A state transfer would compete with the clients.
  // On slower links, a forwarded write often goes to a second replica while the first is at work.
  world.link.latency.base = std::min(world.link.latency.base, Milliseconds(2));
  world.shards = 1;
  world.full_pace = true;
  WorkloadSpec& workload = scenario->workload = {};
  workload.clients = 6;
  workload.objects = 200;
  workload.hot = {};
  workload.tagged_of_ten = 0;
  // A retry competes with its own attempt at the failed node, so clients avoid that node.
  workload.sticky = {1, 1};
  workload.think = Milliseconds(8);
  workload.mix = {{"get", 1}, {"set", 1}};
  // A client that asks the failed node moves on soon, so that the others stay busy.
  const LatencyModel& link = world.link.latency;
  workload.attempt_timeout = Milliseconds(30) +
                             (link.base + link.jitter + world.between_regions) * 8 +
                             world.disk.sync_latency.base * 8;
  workload.attempts_max = 40;
  AddLastingFault(random, scenario);
}

// The run has a few early faults, and then the phases that need HasIdealTiming. A round trip is
// shorter than every time-out of the store.
void DrawIdealRun(RandomStream& random, Scenario* scenario) {
  constexpr uint32_t kNodes[] = {3, 3, 5, 6, 6};
  SetShape(scenario, kNodes[random.Below(std::size(kNodes))]);
  WorldOptions& world = scenario->world;
  const bool unanimous_writes = world.shard->unanimous_writes;
  *world.shard = {.unanimous_writes = unanimous_writes,
                  .anti_entropy_objects = 16,
                  .copy_piece_bytes = kThrottlePhasePieceBytes};
  scenario->thresholds.clear();
  world.store.group_bytes_max = storage::StoreOptions().group_bytes_max;
  world.store.segment_bytes = 256 << 10;
  world.link = {};
  world.link.latency = {random.Between(Microseconds(150), Microseconds(220)), {}, {}, {}};
  world.disk.sync_latency = {kIdealSync, {}, {}, {}};
  world.disk.free_bytes = UINT64_MAX;
  scenario->workload = {
      .clients = 4, .objects = 8, .mix = {{"get", 1}, {"set", 1}}, .think = Milliseconds(50)};
  scenario->fault_time = Seconds(1);
  scenario->idle = scenario->failover = true;
  // Forwarding has the most cases of failover, and a run without a budget tries several.
  if (world.nodes == 6) scenario->event_budget = 0;
  AddRecurringFaults(random, scenario);
  if (random.Below(2) == 0) return;
  const int64_t jump_ms = int64_t{2000} << random.Below(10);
  scenario->events.push_back({.at = Instant() + Milliseconds(100),
                              .kind = faults::kJumpWall,
                              .node = DrawVictim(random, world),
                              .amount = random.Below(2) == 0 ? jump_ms : -jump_ms});
}

// All clients use one object without a pause, each through one node.
void DrawContendedRun(RandomStream& random, Scenario* scenario) {
  WorldOptions& world = scenario->world;
  // On fast links the event budget would be used up before any bound is reached.
  world.link.latency.base = std::max(world.link.latency.base, Microseconds(500));
  scenario->fault_time = std::min(scenario->fault_time, Seconds(2) + world.link.latency.base * 500);
  world.shard->backoff = std::max(world.shard->backoff, world.disk.sync_latency.base);
  // Without jitter, only the random backoff can end a duel of proposers.
  if (random.Below(2) == 0) world.link.latency.jitter = world.disk.sync_latency.jitter = {};
  WorkloadSpec& workload = scenario->workload = {};
  workload.clients = static_cast<uint32_t>(3 + random.Below(8));
  workload.objects = 1;
  workload.tagged_of_ten = 0;
  workload.sticky = {1, 1};
  workload.think = Microseconds(100 << random.Below(5));
  workload.mix = {{"get", 1}, {"incrby", 2u << random.Below(4)}};
  const uint64_t kind = random.Below(4);
  if (kind == 0) AddLastingFault(random, scenario);
  if (kind >= 2) AddRecurringFaults(random, scenario);
  const uint64_t writes = random.Below(3);
  // Before data format 15, replicas take turns by claims instead of delegating their writes.
  if (writes == 0 && world.nodes <= 5 && world.initial_members == 0) world.old_data_format = 14;
  // Delegated writes without ids are merged.
  if (writes == 1) {
    workload.nameless = {2, 3};
    workload.use.pipelines = {1, 8};
    if (kind >= 2 && random.Below(3) != 0) OverfillMergedWrites(scenario);
  }
}

}  // namespace paxosstore::sim
