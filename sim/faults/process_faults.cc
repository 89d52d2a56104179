// Crashes and pauses.
#include "sim/faults/planner.h"

namespace paxosstore::sim {
namespace {

// The approximate duration of a node's start. A crash within this time interrupts the recovery.
constexpr Duration kStartTakes = Milliseconds(3);

FaultKind DrawCrashKind(const FaultSpec& spec, RandomStream& random) {
  if (random.Chance(spec.crash_keeps_cache)) return FaultKind::kKillProcess;
  if (random.Chance(spec.crash_before_sync)) return FaultKind::kCrashBeforeSync;
  switch (random.Below(3)) {
    case 0:
      return FaultKind::kCrashAfterSend;
    case 1:
      return FaultKind::kCrashAfterSync;
    default:
      return FaultKind::kCrash;
  }
}

void CrashOne(const FaultSpec& spec, NodeId node, const Spell& spell, RandomStream& random,
              FaultPlan& plan) {
  plan.push_back({.at = spell.begin, .kind = DrawCrashKind(spec, random), .node = node});
  const bool again = random.Chance(spec.crash_during_start);
  const Duration after = random.Between({}, kStartTakes);
  const Instant up = spell.end + after + random.Between({}, Milliseconds(200));
  if (again) {
    plan.push_back(
        {.at = spell.end, .kind = FaultKind::kCrashDuringStart, .node = node, .length = after});
  }
  plan.push_back({.at = spell.end, .kind = FaultKind::kRestart, .node = node});
  if (!again) return;
  plan.push_back({.at = up, .kind = FaultKind::kRestart, .node = node});
}

}  // namespace

void PlanCrashes(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                 FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.crashes, frame, random, at, spell);) {
    if (!random.Chance(spec.crash_all_nodes)) {
      const NodeId node = DrawNode(spec.crashes, frame, random);
      CrashOne(spec, node, spell, random, plan);
      continue;
    }
    const uint32_t nodes = spec.crashes.nodes != 0 ? spec.crashes.nodes : ~0u;
    for (uint32_t i = 0; i < frame.nodes; ++i) {
      if (nodes >> i & 1) CrashOne(spec, NodeId(i + 1), spell, random, plan);
    }
  }
}

namespace {

// Six or more nodes lie in three zones (World). With fewer nodes, each node counts as a zone.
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

void PlanZoneOutages(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                     FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.zone_outages, frame, random, at, spell);) {
    const uint32_t nodes =
        spec.zone_outages.nodes != 0 ? spec.zone_outages.nodes : DrawZones(frame, random);
    plan.push_back({.at = spell.begin, .kind = FaultKind::kCrashZone, .nodes = nodes});
    for (uint32_t i = 0; i < frame.nodes; ++i) {
      if ((nodes >> i & 1) == 0) continue;
      const Instant up = spell.end + random.Between({}, Milliseconds(50));
      plan.push_back({.at = up, .kind = FaultKind::kRestart, .node = NodeId(i + 1)});
    }
  }
}

void PlanStops(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
               FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.planned_stops, frame, random, at, spell);) {
    const NodeId node = DrawNode(spec.planned_stops, frame, random);
    plan.push_back({.at = spell.begin, .kind = FaultKind::kStopProcess, .node = node});
    plan.push_back({.at = spell.end, .kind = FaultKind::kRestart, .node = node});
  }
}

void PlanPauses(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                FaultPlan& plan) {
  Instant at = frame.begin;
  for (Spell spell; NextSpell(spec.pauses, frame, random, at, spell);) {
    const NodeId node = DrawNode(spec.pauses, frame, random);
    plan.push_back({.at = spell.begin, .kind = FaultKind::kPause, .node = node});
    plan.push_back({.at = spell.end, .kind = FaultKind::kResume, .node = node});
  }
}

}  // namespace paxosstore::sim
