// Disk faults: bad reads and damage to stored data.
#include <iterator>
#include <utility>

#include "sim/faults/planner.h"

namespace paxosstore::sim {

// Plans one fault of `kind` on a node whose disk may be damaged.
void PlanDamage(FamilyPlanner& family, const Spell& spell, FaultKind kind, uint64_t amount_max) {
  Fault fault{.at = spell.begin, .kind = kind, .node = family.DrawDamaged()};
  fault.amount = static_cast<int64_t>(1 + family.random.Below(amount_max));
  family.plan.push_back(fault);
}

// Plans a spell during which some reads of a node fail or are misdirected.
void PlanBadReads(FamilyPlanner& family, const Spell& spell, FaultKind kind, uint64_t percent_max) {
  // Stores that repair themselves discard what they cannot read.
  const NodeId node = family.frame.repair ? family.DrawDamaged() : family.DrawNode();
  Fault fault{.at = spell.begin, .kind = kind, .node = node};
  fault.amount = static_cast<int64_t>(1 + family.random.Below(percent_max));
  family.plan.push_back(fault);
  fault.at = spell.end;
  fault.amount = 0;
  family.plan.push_back(fault);
}

void PlanRollback(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  const Instant up = spell.end + family.random.Between({}, Milliseconds(500));
  family.plan.push_back({.at = spell.begin, .kind = FaultKind::kSnapshotDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = FaultKind::kRollBackDisk, .node = node});
  family.plan.push_back({.at = up, .kind = FaultKind::kRestart, .node = node});
}

void PlanLostFile(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  const FaultKind kind = family.random.Below(2) == 0 ? FaultKind::kLoseFile : FaultKind::kOldFile;
  const auto which = static_cast<int64_t>(1 + family.random.Below(1000));
  const Instant up = spell.end + family.random.Between({}, Milliseconds(300));
  family.plan.push_back({.at = spell.begin, .kind = FaultKind::kSnapshotDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = kind, .node = node, .amount = which});
  family.plan.push_back({.at = up, .kind = FaultKind::kRestart, .node = node});
}

void PlanWipe(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  family.plan.push_back({.at = spell.begin, .kind = FaultKind::kWipeDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = FaultKind::kRestart, .node = node});
}

void PlanDoubleLoss(FamilyPlanner& family, const Spell& spell) {
  constexpr Milestone kRecoverySteps[] = {Milestone::kAsksToRejoin, Milestone::kAsksForList,
                                          Milestone::kAsksForElements, Milestone::kStoresChosen,
                                          Milestone::kStoresAccept};
  const auto draw_loss = [&](const FaultRate& among) {
    const Fault loss{
        .at = spell.end,
        .kind = family.random.Below(3) == 0 ? FaultKind::kRollBackDisk : FaultKind::kWipeDisk,
        .node = DrawDamaged(among, family.frame, family.random),
        .lasts = Milliseconds(1 << family.random.Below(8))};
    if (loss.kind == FaultKind::kRollBackDisk)
      family.plan.push_back(
          {.at = spell.begin, .kind = FaultKind::kSnapshotDisk, .node = loss.node});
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
  for (const auto& [when, kind] : {std::pair(spell.begin, FaultKind::kReplaceMachine),
                                   std::pair(spell.end, FaultKind::kReturnOldMachine)}) {
    family.plan.push_back({.at = when, .kind = kind, .node = node});
    family.plan.push_back(
        {.at = when + Milliseconds(1), .kind = FaultKind::kRestart, .node = node});
  }
}

}  // namespace paxosstore::sim
