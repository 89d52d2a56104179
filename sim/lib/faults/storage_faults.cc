// Disk faults: bad reads and damage to stored data.

#include <paxsim/planner.h>

namespace paxsim {

// Plans one fault of `kind` on a node whose disk may be damaged.
void PlanDamage(FamilyPlanner& family, const Spell& spell, FaultKind kind, uint64_t amount_max) {
  Fault fault{.at = spell.begin, .kind = kind, .node = family.DrawDamaged()};
  fault.amount = static_cast<int64_t>(1 + family.random.Below(amount_max));
  family.plan.push_back(fault);
}

// Plans a spell during which some reads of a node fail or are misdirected.
void PlanBadReads(FamilyPlanner& family, const Spell& spell, FaultKind kind,
                  uint32_t FaultLimits::*percent_max) {
  const NodeId node = family.frame.bad_reads_damage ? family.DrawDamaged() : family.DrawNode();
  Fault fault{.at = spell.begin, .kind = kind, .node = node};
  fault.amount = static_cast<int64_t>(1 + family.random.Below(family.limits.*percent_max));
  family.plan.push_back(fault);
  fault.at = spell.end;
  fault.amount = 0;
  family.plan.push_back(fault);
}

void PlanRollback(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  const Instant up = spell.end + family.random.Between({}, Milliseconds(500));
  family.plan.push_back({.at = spell.begin, .kind = faults::kSnapshotDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = faults::kRollBackDisk, .node = node});
  family.plan.push_back({.at = up, .kind = faults::kRestart, .node = node});
}

void PlanLostFile(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  const FaultKind kind = family.random.Below(2) == 0 ? faults::kLoseFile : faults::kOldFile;
  const auto which = static_cast<int64_t>(1 + family.random.Below(1000));
  const Instant up = spell.end + family.random.Between({}, Milliseconds(300));
  family.plan.push_back({.at = spell.begin, .kind = faults::kSnapshotDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = kind, .node = node, .amount = which});
  family.plan.push_back({.at = up, .kind = faults::kRestart, .node = node});
}

void PlanWipe(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawDamaged();
  family.plan.push_back({.at = spell.begin, .kind = faults::kWipeDisk, .node = node});
  family.plan.push_back({.at = spell.end, .kind = faults::kRestart, .node = node});
}

}  // namespace paxsim
