// Clock errors, and stalled and slow disks.
#include <paxsim/planner.h>

namespace paxsim {
namespace {

// Returns a uniformly distributed number in [-most, most].
int64_t Either(int64_t most, RandomStream& random) {
  return static_cast<int64_t>(random.Below(2 * static_cast<uint64_t>(most) + 1)) - most;
}

void PlanOneClockError(FamilyPlanner& family, Instant at, NodeId node) {
  family.plan.push_back({.at = at,
                         .kind = faults::kDrift,
                         .node = node,
                         .amount = Either(family.limits.drift_max_ppm, family.random)});
  family.plan.push_back({.at = at,
                         .kind = faults::kJumpWall,
                         .node = node,
                         .amount = Either(family.limits.jump_max.ns / 1'000'000, family.random)});
}

}  // namespace

void PlanClockErrors(FamilyPlanner& family) {
  for (uint32_t i = 1; i <= family.frame.nodes; ++i) {
    PlanOneClockError(family, family.frame.begin, NodeId(i));
  }
  for (Spell spell; family.NextSpell(spell);) {
    const NodeId node = family.DrawNode();
    PlanOneClockError(family, spell.begin, node);
  }
}

void PlanDiskStall(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawNode();
  family.plan.push_back({.at = spell.begin,
                         .kind = faults::kStallDisk,
                         .node = node,
                         .length = spell.end - spell.begin});
}

void PlanSlowDisk(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawNode();
  const Duration slow = family.random.Between(Microseconds(1), family.limits.slow_sync_max);
  Fault fault{.at = spell.begin, .kind = faults::kSlowDisk, .node = node, .length = slow};
  // Some disks are slow for every sync, and some only for large writes.
  const uint64_t manner = family.random.Below(4);
  if (manner == 0) fault.least = fault.length = slow / 2;
  if (manner == 1) fault.amount = int64_t{1} << (20 + family.random.Below(5));
  family.plan.push_back(fault);
  family.plan.push_back({.at = spell.end, .kind = faults::kSlowDisk, .node = node});
}

}  // namespace paxsim
