#include "sim/store/run/fault_plan.h"

#include "sim/store/faults/store_planner.h"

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
  plan.insert(plan.end(), scenario.events.begin(), scenario.events.end());
  SortPlan(plan);
  return plan;
}

}  // namespace paxosstore::sim
