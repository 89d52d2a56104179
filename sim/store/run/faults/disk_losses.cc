// Plans the losses of whole disks that the store must repair.
#include <iterator>
#include <utility>

#include "sim/store/run/faults/store_planner.h"

namespace paxosstore::sim {

void PlanDoubleLoss(FamilyPlanner& family, const Spell& spell) {
  constexpr Milestone kRecoverySteps[] = {milestones::kAsksToRejoin, milestones::kAsksForList,
                                          milestones::kAsksForElements, milestones::kStoresChosen,
                                          milestones::kStoresAccept};
  const auto draw_loss = [&](const FaultRate& among) {
    const Fault loss{
        .at = spell.end,
        .kind = family.random.Below(3) == 0 ? faults::kRollBackDisk : faults::kWipeDisk,
        .node = DrawDamaged(among, family.frame, family.random),
        .lasts = Milliseconds(1 << family.random.Below(8))};
    if (loss.kind == faults::kRollBackDisk)
      family.plan.push_back({.at = spell.begin, .kind = faults::kSnapshotDisk, .node = loss.node});
    return loss;
  };
  const Fault first = draw_loss(family.rate);
  const uint32_t victims = family.rate.nodes != 0 ? family.rate.nodes : family.frame.damage_nodes;
  FaultRate others = family.rate;
  others.nodes = victims & ~(1u << (first.node.value() - 1));
  if (others.nodes == 0) others.nodes = victims;
  Fault second = draw_loss(others);
  if (family.random.Below(4) != 0) {
    second.when = {.milestone = kRecoverySteps[family.random.Below(std::size(kRecoverySteps))],
                   .node = first.node,
                   .times = 1u << family.random.Below(4)};
  }
  family.plan.insert(family.plan.end(), {first, second});
}

void PlanReplacement(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  for (const auto& [when, kind] : {std::pair(spell.begin, faults::kReplaceMachine),
                                   std::pair(spell.end, faults::kReturnOldMachine)}) {
    family.plan.push_back({.at = when, .kind = kind, .node = node});
    family.plan.push_back({.at = when + Milliseconds(1), .kind = faults::kRestart, .node = node});
  }
}

}  // namespace paxosstore::sim
