#include "sim/store/run/fault_plan.h"

#include "sim/store/run/faults/store_injector.h"
#include "sim/store/run/faults/store_planner.h"

namespace paxosstore::sim {
namespace {

// Returns true if `family` plans a fault for some seed. The seeds are fixed, so that the answer
// does not depend on the luck of one run.
bool EverPlans(Scenario scenario, const FaultFamilyRow& family) {
  constexpr uint64_t kSeeds = 50;
  scenario.events.clear();
  for (const FaultFamilyRow& other : FaultFamilyRows()) {
    if (&other != &family) scenario.faults[other.field].every = {};
  }
  for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
    if (!PlanFaults(scenario, seed).empty()) return true;
  }
  return false;
}

}  // namespace

FaultPlan PlanFaults(const Scenario& scenario, uint64_t seed) {
  FaultPlan plan = DrawPlan(seed, scenario.faults,
                            {kRandomFaultsBegin, Instant{} + scenario.fault_time,
                             scenario.world.nodes, scenario.world.link},
                            {scenario.world.initial_members, CountMovables(scenario.world),
                             scenario.world.store.repair, scenario.world.majority_may_be_lost});
  // A family of both levels may draw a kind that only shards have.
  if (scenario.level == Level::kNodes)
    std::erase_if(plan,
                  [](const Fault& fault) { return RowOfKind(fault.kind).only == Level::kShards; });
  plan.insert(plan.end(), scenario.events.begin(), scenario.events.end());
  SortPlan(plan);
  return plan;
}

std::map<std::string, bool> FaultConditions(const Scenario& given, Duration fault_time,
                                            const StoreInjector& injector) {
  std::map<std::string, bool> conditions;
  for (const FaultFamilyRow& family : FaultFamilyRows()) {
    const FaultRate& rate = given.faults[family.field];
    if (!rate.on()) continue;
    const std::string name = "faults." + std::string(family.field);
    if (!given.swarm && !EverPlans(given, family))
      conditions[name + " plans a fault at this rate and in this cluster"] = false;
    if (given.event_budget > 0 && rate.from.ns > 0)
      conditions["the event budget lasts until " + name + ".from"] = fault_time >= rate.from;
  }
  if (given.swarm) return conditions;
  for (const auto& [node, happened] : injector.DamageByNode()) {
    // Random damage may hit another node in each run.
    const bool is_listed = std::ranges::count(given.events, node, &Fault::node) > 0;
    conditions["the cluster can bear the damage to " +
               (is_listed ? "n" + ToString(node) : "a node")] |= happened;
  }
  return conditions;
}

}  // namespace paxosstore::sim
