#include "sim/store/run/fault_plan.h"

#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/faults/store_planner.h"

namespace paxosstore::sim {
namespace {

constexpr Instant kFaultsBegin{Milliseconds(200).ns};

}  // namespace

FaultPlan PlanFaults(const Scenario& scenario, uint64_t seed) {
  FaultPlan plan = DrawPlan(
      seed, scenario.faults,
      {kFaultsBegin, Instant{} + scenario.fault_time, scenario.world.nodes, scenario.world.link},
      {scenario.world.initial_members, CountMovables(scenario.world), scenario.world.store.repair,
       scenario.world.majority_may_be_lost});
  // A family of both levels may draw a kind that only shards have.
  if (scenario.level == Level::kNodes)
    std::erase_if(plan,
                  [](const Fault& fault) { return RowOfKind(fault.kind).only == Level::kShards; });
  plan.insert(plan.end(), scenario.events.begin(), scenario.events.end());
  SortPlan(plan);
  return plan;
}

}  // namespace paxosstore::sim
