// Crashes of nodes and of zones.
#include <paxsim/planner.h>

namespace paxsim {
namespace {

// The approximate duration of a node's start. A crash within this time interrupts the recovery.
constexpr Duration kStartTakes = Milliseconds(3);

FaultKind DrawCrashKind(const FaultLimits& limits, RandomStream& random) {
  if (random.Chance(limits.crash_keeps_cache)) return faults::kKillProcess;
  if (random.Chance(limits.crash_before_sync)) return faults::kCrashBeforeSync;
  switch (random.Below(3)) {
    case 0:
      return faults::kCrashAfterSend;
    case 1:
      return faults::kCrashAfterSync;
    default:
      return faults::kCrash;
  }
}

void CrashOne(FamilyPlanner& family, NodeId node, const Spell& spell) {
  family.plan.push_back(
      {.at = spell.begin, .kind = DrawCrashKind(family.limits, family.random), .node = node});
  const bool again = family.random.Chance(family.limits.crash_during_start);
  const Duration after = family.random.Between({}, kStartTakes);
  const Instant up = spell.end + after + family.random.Between({}, Milliseconds(200));
  if (again) {
    family.plan.push_back(
        {.at = spell.end, .kind = faults::kCrashDuringStart, .node = node, .length = after});
  }
  family.plan.push_back({.at = spell.end, .kind = faults::kRestart, .node = node});
  if (!again) return;
  family.plan.push_back({.at = up, .kind = faults::kRestart, .node = node});
}

// Six or more nodes lie in three zones. With fewer nodes, each node counts as a zone.
uint32_t DrawZones(const PlanFrame& frame, RandomStream& random) {
  constexpr uint32_t kZones = 3;
  if (frame.nodes < 2 * kZones) return DrawMinority(frame, random);
  const uint64_t zone = random.Below(kZones);
  uint32_t nodes = 0;
  for (uint32_t i = 0; i < frame.nodes; ++i) {
    if (i % kZones == zone) nodes |= 1u << i;
  }
  return nodes;
}

}  // namespace

void PlanCrash(FamilyPlanner& family, const Spell& spell) {
  if (!family.random.Chance(family.limits.crash_all_nodes))
    return CrashOne(family, family.DrawNode(), spell);
  const uint32_t nodes = family.rate.nodes != 0 ? family.rate.nodes : ~0u;
  for (uint32_t i = 0; i < family.frame.nodes; ++i) {
    if (nodes >> i & 1) CrashOne(family, NodeId(i + 1), spell);
  }
}

void PlanZoneOutage(FamilyPlanner& family, const Spell& spell) {
  const uint32_t nodes =
      family.rate.nodes != 0 ? family.rate.nodes : DrawZones(family.frame, family.random);
  family.plan.push_back({.at = spell.begin, .kind = faults::kCrashZone, .nodes = nodes});
  for (uint32_t i = 0; i < family.frame.nodes; ++i) {
    if ((nodes >> i & 1) == 0) continue;
    const Instant up = spell.end + family.random.Between({}, Milliseconds(50));
    family.plan.push_back({.at = up, .kind = faults::kRestart, .node = NodeId(i + 1)});
  }
}

}  // namespace paxsim
