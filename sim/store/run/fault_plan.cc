#include "sim/store/run/fault_plan.h"

#include "sim/store/nodes/mistakes/mistakes.h"
#include "sim/store/nodes/operator/procedures.h"
#include "sim/store/run/faults/store_faults.h"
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
       scenario.world.majority_may_be_lost, GeneralProcedureNames(), GeneralMistakeNames()});
  // Families such as the aimed faults draw from all kinds.
  if (scenario.level == Level::kNodes)
    std::erase_if(plan, [](const Fault& fault) { return NeedsShards(fault.kind); });
  plan.insert(plan.end(), scenario.events.begin(), scenario.events.end());
  SortPlan(plan);
  return plan;
}

}  // namespace paxosstore::sim
