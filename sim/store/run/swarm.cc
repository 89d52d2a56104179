#include "sim/store/run/swarm.h"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "core/replica/context/shard_options.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

// Rare choices are off for half of the seeds.
void DrawBuggify(RandomStream& random, Scenario* scenario) {
  if (scenario->buggify.has_value()) return;
  const bool on = random.Below(2) == 0;
  scenario->buggify = Ratio{on ? 1 + random.Below(40) : 0, 100};
}

struct SwarmPart {
  std::string_view stream;
  void (*draw)(RandomStream&, Scenario*);
  std::optional<Level> only = std::nullopt;  // the level of the runs that have this part
};

constexpr SwarmPart kSwarmParts[] = {
    {"swarm cluster", DrawCluster},
    {"swarm clients", DrawClients},
    {"swarm commands", DrawCommands},
    {"swarm settings", DrawSettings},
    {"swarm storage", DrawStorage},
    {"swarm thresholds", DrawThresholds},
    {"swarm faults", DrawFaults},
    {"swarm stalls", DrawFocus, Level::kShards},
    {"swarm end phases", DrawEndPhases, Level::kShards},
    {"swarm buggify", DrawBuggify},
    {"swarm whole nodes", DrawWholeNodes, Level::kNodes},
    {"swarm tls", DrawTls, Level::kNodes},
    {"swarm bundles", DrawBundles},
    {"swarm single objects", DrawSingleObjects, Level::kNodes},
    {"swarm slow repair", DrawSlowRepair},
};

}  // namespace

Scenario DrawSwarm(const Scenario& scenario, uint64_t seed) {
  Scenario drawn = scenario;
  if (!scenario.swarm) return drawn;
  drawn.swarm = false;  // A second draw would make another scenario.
  for (const SwarmPart& part : kSwarmParts) {
    if (part.only.value_or(scenario.level) != scenario.level) continue;
    RandomStream random(SubSeed(seed, part.stream), nullptr);
    part.draw(random, &drawn);
  }
  return drawn;
}

// A swarm draws whether a run has an idle, a repair and a failover phase (end_phases.h).

namespace {

// The phases wait for whole background rounds, which cost too many events beyond this many steps.
constexpr uint32_t kRoundStepsMax = 16;
// The load is affordable only in clusters of up to this many nodes.
constexpr uint32_t kLoadedNodesMax = 7;

bool SuitsNewKeys(const Scenario& scenario) {
  return scenario.world.nodes <= kLoadedNodesMax && scenario.workload.objects <= kRoundStepsMax &&
         ExchangeTime(scenario.world) < Milliseconds(4);
}

// New keys must come faster than the usual steps of the background work process them, and slower
// than the links and disks allow. Small steps make that possible with a few hundred writes.
void LetNewKeysOutrunRepair(RandomStream& random, Scenario* scenario) {
  scenario->repair.load = RepairSpec::Load::kNewKeys;
  scenario->repair.pause = Milliseconds(16) / scenario->world.shards;
  ShardOptions& shard = *scenario->world.shard;
  const RepairSpec::Damage damage = scenario->repair.damage;
  if (damage == RepairSpec::Damage::kLostDisk || damage == RepairSpec::Damage::kMemberChange) {
    shard.inventory_rate = 20;
    const uint64_t step = 2u << random.Below(2);
    for (const char* name :
         {"ListingLooks", "ResolvedExceptions", "ConfirmedObjects", "ExaminedRecords"})
      scenario->thresholds[name] = step;
    return;
  }
  shard.anti_entropy_every = Milliseconds(125);
  shard.anti_entropy_objects = 2;
  shard.scrub_objects = 2;
  // Without fingerprints only the steps find missed writes, so they must keep up with the new keys.
  if (damage == RepairSpec::Damage::kMissedWrites && scenario->level == Level::kShards &&
      scenario->world.old_data_format == 0 && random.Below(2) == 0)
    scenario->world.old_data_format = 14;
}

// A writer without a pause is affordable only where links or disks are slow.
void KeepOneKeyBusy(RandomStream& random, Scenario* scenario) {
  scenario->repair.load = RepairSpec::Load::kHotKey;
  const bool is_slow = ExchangeTime(scenario->world) >= Milliseconds(4);
  // If writes overtook each other, the copying replica would skip entries that its copy needs.
  const LatencyModel& link = scenario->world.link.latency;
  const bool is_in_order = link.jitter <= link.base;
  scenario->repair.pause = is_slow && is_in_order ? Duration() : Milliseconds(4) + link.jitter;
  if (random.Below(2) == 0) return;
  scenario->world.shard->copy_piece_bytes = 16;
  scenario->world.shard->copy_bytes_per_second = 16'000;
}

void DrawRepairPhase(RandomStream& random, Scenario* scenario) {
  constexpr RepairSpec::Damage kDamages[] = {
      RepairSpec::Damage::kMissedWrites, RepairSpec::Damage::kLogRot,
      RepairSpec::Damage::kWrongElement, RepairSpec::Damage::kLostDisk,
      RepairSpec::Damage::kLostDisk};
  WorldOptions& world = scenario->world;
  const bool changes = world.initial_members > 0 && random.Below(3) == 0;
  scenario->repair.damage =
      changes ? RepairSpec::Damage::kMemberChange : kDamages[random.Below(std::size(kDamages))];
  // The restarts of the failover phase could bring a wrong element back before its repair is
  // durable.
  if (scenario->repair.damage == RepairSpec::Damage::kWrongElement) scenario->failover = false;
  // A scrubber that reads only a few bytes in each step would also need a much longer phase.
  if (scenario->repair.damage == RepairSpec::Damage::kLogRot)
    scenario->thresholds.erase("ScrubbedBytes");
  if (world.nodes > kLoadedNodesMax) return;
  if (SuitsNewKeys(*scenario) && random.Below(4) != 0) {
    LetNewKeysOutrunRepair(random, scenario);
  } else if (scenario->repair.damage == RepairSpec::Damage::kLostDisk && random.Below(4) != 0) {
    KeepOneKeyBusy(random, scenario);
  }
}

}  // namespace

void DrawEndPhases(RandomStream& random, Scenario* scenario) {
  if (scenario->load.on()) return;  // The other phases would change the settings.
  ShardOptions& shard = *scenario->world.shard;
  // The reply to a digest or to a page of an inventory counts only until the next step begins.
  shard.anti_entropy_every = std::max(shard.anti_entropy_every, ExchangeTime(scenario->world) * 2);
  scenario->failover =
      (random.Below(3) != 0 || scenario->failover) && SuitsFailoverPhase(scenario->world);
  if (scenario->idle) return;  // The focus of the run has chosen its phases.
  const uint32_t per_step = std::min(shard.anti_entropy_objects, shard.scrub_objects);
  if (random.Below(3) == 0 || scenario->workload.objects > uint64_t{per_step} * kRoundStepsMax)
    return;
  scenario->idle = true;
  const WorldOptions& world = scenario->world;
  const bool can_repair = world.store.repair && world.nodes > 1 && !world.majority_may_be_lost;
  if (can_repair && random.Below(SuitsNewKeys(*scenario) ? 2 : 4) == 0)
    DrawRepairPhase(random, scenario);
}

void DrawSlowRepair(RandomStream& random, Scenario* scenario) {
  if (scenario->load.on()) return;
  if (random.Below(5) != 0 || scenario->repair.damage != RepairSpec::Damage::kNone) return;
  ShardOptions& shard = *scenario->world.shard;
  const ShardOptions usual;
  shard.anti_entropy_every = kSlowRepairEvery;
  // The run has to wait for whole rounds in the end, so each must take few steps.
  shard.anti_entropy_objects = usual.anti_entropy_objects;
  shard.scrub_objects = usual.scrub_objects;
  shard.compare_bytes = usual.compare_bytes;
  scenario->idle = false;
  if (scenario->level == Level::kShards) return;
  // The operator waits for `paxosctl health`, which demands a round of anti-entropy.
  for (const char* family : {"procedures", "mistakes", "member_changes", "competing_changes",
                             "planned_stops", "wipes", "rollbacks"}) {
    scenario->faults[family].every = {};
  }
  std::erase_if(scenario->events, [](const Fault& fault) {
    return fault.kind == faults::kProcedure || fault.kind == faults::kMistake;
  });
}

}  // namespace paxosstore::sim
