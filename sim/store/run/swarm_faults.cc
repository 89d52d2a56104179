// A swarm draws which of the scenario's fault families occur, and how often.
#include <algorithm>
#include <cstdint>

#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/swarm.h"

namespace paxosstore::sim {
namespace {

// Estimates how long the fault phase lasts before the event budget ends it.
Duration ExpectedFaultTime(const Scenario& scenario) {
  if (scenario.event_budget == 0) return scenario.fault_time;
  const WorldOptions& world = scenario.world;
  const int64_t events_per_operation = world.nodes == 1 ? 8 : world.nodes == 3 ? 20 : 30;
  const Duration cycle = scenario.workload.think + world.disk.sync_latency.base * 2 +
                         (world.link.latency.base + world.between_regions) * 4;
  const int64_t operations =
      static_cast<int64_t>(scenario.event_budget) * 2 / 3 / events_per_operation;
  const Duration expected = cycle * operations / std::max(scenario.workload.clients, 1u);
  // Clients cause few events while faults make them wait, so even a busy run lasts a while.
  return std::min(std::max(expected, Seconds(2)), scenario.fault_time);
}

// The scenario's rates are meant for its whole fault phase. This compresses them into the expected
// one, and varies them from a half to four times.
void DrawRate(const Scenario& scenario, RandomStream& random, FaultRate* rate) {
  const int64_t percent =
      100 * ExpectedFaultTime(scenario).ns / std::max<int64_t>(scenario.fault_time.ns, 1);
  rate->every = rate->every * std::max<int64_t>(percent, 1) * (1 << random.Below(4)) / 400;
  // Some faults keep their length, so that they outlast the time-outs of the store.
  if (random.Below(5) == 0) return;
  rate->length_max = rate->length_max * percent * (1 << random.Below(4)) / 400;
  rate->length_min = std::min(rate->length_min, rate->length_max / 4);
}

// Draws the family's rate, and keeps the family with a chance of `percent` times its weight.
void DrawFamily(const FaultFamilyRow& family, uint64_t percent, RandomStream& random,
                Scenario* scenario) {
  if (family.weight == kNotByWeight) return;
  const WorldOptions& world = scenario->world;
  FaultRate* const rate = &scenario->faults[family.field];
  const Ratio chance =
      family.weight == kNearlyAlways ? Ratio{7, 8} : Ratio{percent * family.weight, 100};
  const bool is_possible = family.effect == FaultEffect::kMemberChange
                               ? world.store.repair && world.initial_members > 0
                               : world.store.repair || family.effect != FaultEffect::kLostDisk;
  DrawRate(*scenario, random, rate);
  if (!random.Chance(chance) || !is_possible) rate->every = {};
}

}  // namespace

void DrawFaults(RandomStream& random, Scenario* scenario) {
  FaultSpec* faults = &scenario->faults;
  WorldOptions* world = &scenario->world;
  // One run in 25 has no family at all. The others have 2, 4, 8 or 12 on average.
  constexpr uint64_t kPercentPerWeight[] = {3, 3, 6, 6, 12, 18};
  const uint64_t percent =
      random.Below(25) == 0 ? 0 : kPercentPerWeight[random.Below(std::size(kPercentPerWeight))];
  // Each family has a random stream of its own, so adding a family changes no other draw.
  const uint64_t seed = random.Next();
  for (const FaultFamilyRow& family : FaultFamilyRows()) {
    RandomStream own(SubSeed(seed, family.field), nullptr);
    DrawFamily(family, percent, own, scenario);
  }
  faults->crash_all_nodes = {random.Below(4), 10};
  faults->crash_during_start = {random.Below(4), 4};
  faults->crash_keeps_cache = {random.Below(4), 5};
  faults->faults_at_steps.numerator *= percent == 0 ? 0 : random.Below(3);
  faults->faults_at_steps.denominator *= 2;
  if (!world->store.repair) return;
  // If all disks of a group forgot everything, the nodes would bootstrap a new cluster.
  faults->damage_anywhere = {};
  world->majority_may_be_lost = random.Below(scenario->faults["double_losses"].on() ? 3 : 12) == 0;
  if (random.Below(3) == 0) world->disk.bad_sectors = {1 + random.Below(2), 2};
}

}  // namespace paxosstore::sim
