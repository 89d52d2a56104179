// These functions turn a randomly drawn scenario into one that stresses disk damage and its repair.
// See swarm_focus.h.
#include <algorithm>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/swarm_focus.h"

namespace paxosstore::sim {

// A node restarts again and again and catches up, while the disks of the others become slow.
void DrawBusyRepairRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  WorldOptions& world = scenario->world;
  *world.shard = {.heartbeat_every = Milliseconds(250),
                  .anti_entropy_objects = 32u << random.Below(2)};
  world.link.latency = LinkOptions().latency;
  world.disk.sync_latency = DiskOptions().sync_latency;
  scenario->workload = {.clients = 8,
                        .objects = 300,
                        .hot = {},
                        .mix = {{"set", 1}, {"get", 1}},
                        .think = Milliseconds(2),
                        .sticky = {},
                        .attempt_timeout = Milliseconds(50)};
  const Duration slow_from = Milliseconds(700);
  for (const NodeId node : {NodeId(1), NodeId(2)}) {
    scenario->events.push_back({.at = Instant() + slow_from,
                                .kind = faults::kSlowDisk,
                                .node = node,
                                .least = Milliseconds(4)});
  }
  for (int i = 0; i < 5; ++i) {
    scenario->events.push_back({.at = Instant() + slow_from + Milliseconds(250) * i,
                                .kind = faults::kCrash,
                                .node = NodeId(3),
                                .lasts = random.Between(Milliseconds(50), Milliseconds(150))});
  }
  scenario->fault_time = Seconds(2);
  scenario->grace = Milliseconds(100);
  scenario->idle = true;
}

// A node misses writes in the repair phase, while anti-entropy takes small steps and new keys keep
// coming.
void DrawMissedWritesRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  WorldOptions& world = scenario->world;
  *world.shard = {.heartbeat_every = Milliseconds(125),
                  .anti_entropy_every = Milliseconds(125),
                  .anti_entropy_objects = 2};
  world.link.latency = LinkOptions().latency;
  world.disk.sync_latency = DiskOptions().sync_latency;
  scenario->workload = {.clients = 6,
                        .objects = 12,
                        .hot = {},
                        .mix = {{"set", 1}, {"get", 9}},
                        .think = Milliseconds(3),
                        .sticky = {}};
  scenario->fault_time = Milliseconds(600);
  scenario->event_budget = 100'000;
  scenario->grace = Milliseconds(100);
  scenario->idle = true;
  scenario->repair = {RepairSpec::Damage::kMissedWrites, RepairSpec::Load::kNewKeys,
                      random.Between(Milliseconds(8), Milliseconds(16))};
}

// A node loses its disk in the repair phase, under a load that its repair has to keep up with.
void DrawLostDiskRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, random.Below(4) == 0 ? 6 : 3);
  WorldOptions& world = scenario->world;
  ShardOptions& shard = *world.shard = {};
  scenario->workload = {.clients = 4, .objects = 30, .hot = {}};
  scenario->fault_time = Milliseconds(600);
  scenario->idle = true;
  world.disk.sync_latency = {Microseconds(20), {}, {}, {}};
  if (random.Below(2) == 0) {
    // The writer's next entry is pending nearly all the time.
    scenario->repair = {RepairSpec::Damage::kLostDisk, RepairSpec::Load::kHotKey, Duration()};
    world.link.latency = {Microseconds(2560 << random.Below(3)), {}, {}, {}};
    if (random.Below(2) == 0) return;
    shard.copy_piece_bytes = 16;
    shard.copy_bytes_per_second = 16'000;
    return;
  }
  scenario->repair = {RepairSpec::Damage::kLostDisk, RepairSpec::Load::kNewKeys};
  world.link.latency = LinkOptions().latency;
  shard.inventory_rate = 200;
  shard.anti_entropy_every = Seconds(1 << random.Below(4));
  if (shard.anti_entropy_every == Seconds(1)) shard.anti_entropy_objects = 4;
}

// A machine is replaced while it repairs its disk. It comes back after its replacement has voted,
// and finds damage before it hears from the others.
void DrawReplacedMachineRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, random.Below(4) == 0 ? 5 : 3);
  WorldOptions& world = scenario->world;
  *world.shard = {.anti_entropy_every = Milliseconds(250)};
  world.shard->request_timeout = Milliseconds(250);
  world.shard->inventory_rate = 4u << random.Below(3);
  world.shard->resident_objects_max = 2;
  world.link.latency = LinkOptions().latency;
  world.disk.sync_latency = DiskOptions().sync_latency;
  scenario->workload = {.clients = 4,
                        .objects = 20,
                        .hot = {},
                        .think = Milliseconds(40),
                        .sticky = {},
                        .attempt_timeout = Milliseconds(50)};
  const NodeId node(static_cast<uint32_t>(1 + random.Below(world.nodes)));
  Instant at;
  const auto then = [&](int64_t pause_ms_max, FaultKind kind) -> Fault& {
    at = at + random.Between(Milliseconds(pause_ms_max) / 2, Milliseconds(pause_ms_max));
    return scenario->events.emplace_back(Fault{.at = at, .kind = kind, .node = node});
  };
  // A restarted node may need a second to reconnect.
  then(600, faults::kWipeDisk);
  then(1, faults::kRestart);
  then(random.Below(4) == 0 ? 2 << random.Below(8) : 1600, faults::kReplaceMachine);
  then(1, faults::kRestart);
  then(1600, faults::kReturnOldMachine);
  then(1, faults::kIsolate);
  then(1, faults::kRestart);
  for (int i = 0; i < 8; ++i) then(30, faults::kBitRot).amount = 1;
  then(800, faults::kUnblock).node = NodeId();
  // One node stays away, so that the old machine cannot finish rejoining.
  then(1, faults::kIsolate).node = NodeId(node.value() % world.nodes + 1);
  scenario->fault_time = at - Instant() + Seconds(1);
}

// Draws a run in which collections are copied in small pieces, so slowly that the next fault comes
// first. Several replicas are then out of date when a disk is lost.
void DrawSlowCopiesRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, random.Below(4) == 0 ? 5 : 3);
  WorldOptions& world = scenario->world;
  *world.shard = {.kept_entries = static_cast<uint32_t>(random.Below(3)),
                  .copy_piece_bytes = 64,
                  .copies_max = 1u << random.Below(3),
                  .copy_bytes_per_second = 1000u << random.Below(4)};
  scenario->thresholds["GatheredBytes"] = 128;
  scenario->thresholds["OwnPieces"] = scenario->thresholds["EntriesBehind"] = 2;
  world.link.latency = LinkOptions().latency;
  WorkloadSpec& workload = scenario->workload;
  workload = {.clients = 2,
              .objects = 2,
              .wrong_type = {},
              .mix = {{"hset", 10}, {"hdel", 1}, {"hget", 1}},
              .final_reads = true,
              .think = Milliseconds(25),
              .sticky = {1, 1}};
  workload.home_nodes = 1;
  workload.of_ten[static_cast<size_t>(model::KeyType::kHash)] = 10;
  workload.sizes.elements = 48;
  workload.sizes.value_bytes = 100;
  Instant at = Instant() + Milliseconds(500);
  for (uint32_t i = 0, absences = world.nodes - 1 + random.Below(3); i < absences; ++i) {
    const Duration away = random.Between(Milliseconds(100), Milliseconds(400));
    const NodeId node(2 + i % (world.nodes - 1));
    scenario->events.push_back({.at = at, .kind = faults::kCrash, .node = node, .lasts = away});
    at = at + away + random.Between(Milliseconds(50), Milliseconds(400));
  }
  scenario->events.push_back({.at = at, .kind = faults::kWipeDisk, .node = NodeId(1)});
  scenario->events.push_back(
      {.at = at + Milliseconds(50), .kind = faults::kRestart, .node = NodeId(1)});
  scenario->fault_time = at - Instant() + Seconds(1);
  scenario->event_budget = 0;
}

// One node's disk is damaged again and again, while objects come and go.
void DrawDamageRun(RandomStream& random, Scenario* scenario) {
  SetShape(scenario, 3);
  WorkloadSpec& workload = scenario->workload;
  workload.objects = std::clamp(workload.objects, 4u, 12u);
  std::erase_if(workload.mix, [](const CommandWeight& one) { return one.command == "del"; });
  workload.mix.push_back({"del", 20});
  FaultSpec& faults = scenario->faults;
  faults["bit_rot"] = RateOf(50 << random.Below(3), 1);
  faults["crashes"] = RateOf(400, 50);
  for (FaultRate* rate : {&faults["lost_files"], &faults["rollbacks"], &faults["replacements"],
                          &faults["misdirected_writes"], &faults["slow_links"]}) {
    if (random.Below(3) == 0) *rate = RateOf(500, 400);
  }
  if (random.Below(2) == 0) return;
  scenario->world.shard->tombstone_lifetime = Milliseconds(10);
  workload.slots = 1;
}

}  // namespace paxosstore::sim
