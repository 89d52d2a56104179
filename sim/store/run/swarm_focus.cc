#include "sim/store/run/swarm_focus.h"

#include "sim/store/run/swarm.h"
#include "sim/store/run/thresholds.h"

namespace paxosstore::sim {
namespace {

struct Focus {
  uint64_t weight;
  void (*draw)(RandomStream&, Scenario*);
  bool keeps_faults = false;
};

constexpr Focus kFocuses[] = {
    {12, DrawQuietRun},
    {5, DrawPacedRun},
    {5, DrawContendedRun},
    {5, DrawForwardingRun},
    {5, DrawPlannedChangesRun},
    {4, DrawInterruptedChangesRun},
    {2, DrawWaitersRun},
    {2, DrawReadersRun},
    {2, DrawBacklogRun},
    {2, DrawLargeValuesRun},
    {1, DrawBusyRepairRun},
    {2, DrawLostDiskRun},
    {3, DrawDamageRun},
    {8, DrawWideBundlesRun, /*keeps_faults=*/true},
    {1, DrawMissedWritesRun},
    {2, DrawReplacedMachineRun},
    {3, DrawSlowCopiesRun},
    {2, DrawMissedWakeUpsRun},
    {2, DrawLargeCollectionsRun},
    {2, DrawTransactionsRun, /*keeps_faults=*/true},
    {4, DrawLongTransactionsRun},
    {2, DrawOverloadedRun},
    {3, DrawExpensiveRun},
    {4, DrawIdealRun},
    {2, DrawBusyQueuesRun, /*keeps_faults=*/true},
    {2, DrawLongReadsRun, /*keeps_faults=*/true},
    {3, DrawLayoutsRun, /*keeps_faults=*/true},
    {2, DrawScriptsRun},
};

// Removes all faults except planned membership changes, during which the store has to keep serving.
void RemoveFaults(Scenario* scenario) {
  const FaultRate member_changes = scenario->faults["member_changes"];
  scenario->faults = {};
  scenario->faults["member_changes"] = member_changes;
  scenario->world.majority_may_be_lost = false;
  scenario->buggify = Ratio{0, 100};
}

}  // namespace

void SetShape(Scenario* scenario, uint32_t nodes, uint32_t initial_members, uint32_t parts) {
  WorldOptions& world = scenario->world;
  world.nodes = nodes;
  world.initial_members = initial_members;
  world.parts = parts;
  world.shards = 1;
  world.between_regions = {};
  world.store.repair = true;
  scenario->faults = {};
  scenario->faults.damage_anywhere = {};
}

void UseQueues(RandomStream& random, WorkloadSpec* workload) {
  *workload = {};
  workload->clients = static_cast<uint32_t>(4 + random.Below(5));
  workload->objects = static_cast<uint32_t>(1 + random.Below(3));
  workload->tagged_of_ten = 0;
  workload->of_ten[static_cast<size_t>(model::KeyType::kList)] = 10;
  workload->wrong_type = {};
  workload->mix = {{"rpush", 2}, {"blpop", 3}, {"lpop", 1}};
  workload->use.long_waits = {1, 1};
  workload->final_reads = true;
}

FaultRate RateOf(int64_t every_ms, int64_t length_max_ms) {
  return {.every = Milliseconds(every_ms),
          .length_min = Milliseconds(length_max_ms) / 8,
          .length_max = Milliseconds(length_max_ms)};
}

void DrawFocus(RandomStream& random, Scenario* scenario) {
  // Three seeds in ten have no focus, however many focuses there are.
  uint64_t total = 0;
  for (const Focus& focus : kFocuses) total += focus.weight;
  uint64_t drawn = random.Below(total * 10 / 7);
  for (const Focus& focus : kFocuses) {
    if (drawn < focus.weight) {
      if (!focus.keeps_faults) {
        RemoveFaults(scenario);
        KeepUsualThresholds(ThresholdInfo::kShard, scenario);
      }
      return focus.draw(random, scenario);
    }
    drawn -= focus.weight;
  }
}

}  // namespace paxosstore::sim
