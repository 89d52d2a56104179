#include "sim/store/run/faults/store_planner.h"

#include <algorithm>
#include <bit>

#include "sim/store/run/faults/fault_table.h"

namespace paxosstore::sim {
namespace {

// Returns the nodes whose disks may be damaged in this run; 0 stands for all.
uint32_t DrawDamageNodes(const FaultSpec& spec, const PlanFrame& frame,
                         const ClusterTraits& cluster, RandomStream& random) {
  if (random.Chance(spec.damage_anywhere)) return 0;
  uint32_t nodes = DrawMinority(frame, random);
  const auto add_one = [&] { nodes |= 1u << (DrawAmong(~nodes, frame, random).value() - 1); };
  const bool tolerates_two = frame.nodes == 5 && cluster.initial_members == 0;
  if (spec["double_losses"].on() && tolerates_two && std::has_single_bit(nodes)) add_one();
  // Each group keeps an undamaged replica, since empty disks alone would bootstrap a new cluster.
  if (cluster.majority_may_be_lost) add_one();
  return nodes;
}

}  // namespace

FaultPlan DrawPlan(uint64_t seed, const FaultSpec& spec, PlanFrame frame,
                   const ClusterTraits& cluster) {
  std::vector<FaultFamily> families;
  for (const FaultFamilyRow& row : FaultFamilyRows()) {
    std::string stream = row.stream != nullptr ? row.stream : row.field;
    std::ranges::replace(stream, '_', ' ');
    const auto plan = [&](FamilyPlanner& family) {
      StorePlanner planner{family, spec, cluster};
      row.plan(planner);
    };
    families.push_back({stream, spec[row.field], plan});
  }
  frame.zones = cluster.groups > 0 && cluster.initial_members == 0;
  frame.members_change = cluster.initial_members > 0;
  frame.bad_reads_damage = cluster.repair;
  RandomStream damage(SubSeed(seed, "damaged nodes"), nullptr);
  frame.damage_nodes = DrawDamageNodes(spec, frame, cluster, damage);
  FaultPlan plan = DrawFamilies(seed, families, spec, frame);
  RandomStream steps(SubSeed(seed, "faults at steps"), nullptr);
  PlanFaultsAtSteps(spec, frame, steps, plan);
  SortPlan(plan);
  return plan;
}

}  // namespace paxosstore::sim
