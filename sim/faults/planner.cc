#include "sim/faults/planner.h"

#include <algorithm>
#include <bit>
#include <functional>

#include "core/base/planted_bug.h"

namespace paxosstore::sim {

bool FamilyPlanner::NextSpell(Spell& spell) {
  // The gap between two starts is up to twice the mean. Spells of one family may overlap, because
  // the gap ignores their length.
  at = std::max(at, Instant{} + rate.from) + random.Between({}, rate.every * 2);
  if (at >= frame.end || (rate.until.ns > 0 && at >= Instant{} + rate.until)) return false;
  spell.begin = at;
  spell.end = at + random.Between(rate.length_min, rate.length_max);
  return true;
}

namespace {

NodeId DrawAmong(uint32_t nodes, const PlanFrame& frame, RandomStream& random) {
  nodes &= (1u << frame.nodes) - 1;
  const uint32_t drawn = PLANTED_BUG(kPlannerSparesOneNode) ? frame.nodes - 1 : frame.nodes;
  if (nodes == 0) return NodeId(static_cast<uint32_t>(1 + random.Below(drawn)));
  uint64_t nth = random.Below(static_cast<uint64_t>(std::popcount(nodes)));
  uint32_t node = 1;
  for (; (nodes >> (node - 1) & 1) == 0 || nth-- > 0; ++node) {
  }
  return NodeId(node);
}

}  // namespace

NodeId DrawNode(const FaultRate& rate, const PlanFrame& frame, RandomStream& random) {
  return DrawAmong(rate.nodes, frame, random);
}

NodeId DrawDamaged(const FaultRate& rate, const PlanFrame& frame, RandomStream& random) {
  return DrawAmong(rate.nodes != 0 ? rate.nodes : frame.damage_nodes, frame, random);
}

uint32_t DrawOther(NodeId node, const PlanFrame& frame, RandomStream& random) {
  const auto step = static_cast<uint32_t>(1 + random.Below(frame.nodes - 1));
  return 1u << ((node.value() - 1 + step) % frame.nodes);
}

uint32_t DrawMinority(const PlanFrame& frame, RandomStream& random) {
  const bool has_zones = frame.groups > 0 && frame.initial_members == 0;
  // Node i+1 lies in zone i mod 3, and a group has one replica in each zone.
  const uint32_t among = has_zones ? 0b001'001'001'001u << random.Below(3) : ~0u;
  // If the members change, as few as three may remain, so a minority is one node.
  uint32_t most = frame.initial_members > 0 ? 1 : std::max((frame.nodes - 1) / 2, 1u);
  if (has_zones) most = std::max(frame.nodes / 3, 1u);
  uint32_t nodes = 0;
  for (uint64_t left = 1 + random.Below(most); left > 0; --left) {
    nodes |= 1u << (DrawAmong(among & ~nodes, frame, random).value() - 1);
  }
  return nodes;
}

namespace {

// Returns the nodes whose disks may be damaged in this run; 0 stands for all.
uint32_t DrawDamageNodes(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random) {
  if (random.Chance(spec.damage_anywhere)) return 0;
  uint32_t nodes = DrawMinority(frame, random);
  const auto add_one = [&] { nodes |= 1u << (DrawAmong(~nodes, frame, random).value() - 1); };
  const bool tolerates_two = frame.nodes == 5 && frame.initial_members == 0;
  if (spec.double_losses.on() && tolerates_two && std::has_single_bit(nodes)) add_one();
  // Each group keeps an undamaged replica, since empty disks alone would bootstrap a new cluster.
  if (frame.majority_may_be_lost) add_one();
  return nodes;
}

// Plans a fault of one node that needs no end.
void PlanStart(FamilyPlanner& family, const Spell& spell, FaultKind start) {
  family.plan.push_back({.at = spell.begin, .kind = start, .node = family.DrawNode()});
}

// Plans a fault of one node, and the event that ends it.
void PlanStartAndEnd(FamilyPlanner& family, const Spell& spell, FaultKind start, FaultKind end) {
  PlanStart(family, spell, start);
  family.plan.push_back({.at = spell.end, .kind = end, .node = family.plan.back().node});
}

// Returns a function that plans a family by calling `plan_spell` for each of its spells.
auto EachSpell(auto plan_spell, auto... arguments) {
  return [=](FamilyPlanner& family) {
    for (Spell spell; family.NextSpell(spell);) plan_spell(family, spell, arguments...);
  };
}

}  // namespace

void SortPlan(FaultPlan& plan) {
  std::stable_sort(plan.begin(), plan.end(),
                   [](const Fault& a, const Fault& b) { return a.at < b.at; });
}

FaultPlan DrawPlan(uint64_t seed, const FaultSpec& spec, const PlanFrame& whole_frame) {
  struct Row {
    const FaultRate& rate;
    const char* stream;
    std::function<void(FamilyPlanner&)> plan;
  };
  const Row rows[] = {
      {spec.crashes, "crashes", EachSpell(PlanCrash)},
      {spec.pauses, "pauses", EachSpell(PlanStartAndEnd, FaultKind::kPause, FaultKind::kResume)},
      {spec.partitions, "partitions", EachSpell(PlanPartition)},
      {spec.bad_links, "bad links", EachSpell(PlanBadLinks)},
      {spec.clocks, "clocks", PlanClockErrors},
      {spec.disk_stalls, "disk stalls", EachSpell(PlanDiskStall)},
      {spec.slow_disks, "slow disks", EachSpell(PlanSlowDisk)},
      {spec.sync_errors, "sync errors", EachSpell(PlanStart, FaultKind::kSyncError)},
      {spec.zone_outages, "zone outages", EachSpell(PlanZoneOutage)},
      {spec.rings, "rings", EachSpell(PlanRing)},
      {spec.flapping, "flapping", EachSpell(PlanFlapping)},
      {spec.slow_links, "slow links", EachSpell(PlanSlowLink)},
      {spec.bandwidth, "bandwidth", EachSpell(PlanBandwidth)},
      {spec.corruption, "corruption", EachSpell(PlanCorruption)},
      {spec.connection_resets, "connection resets",
       EachSpell(PlanStart, FaultKind::kResetConnections)},
      {spec.read_errors, "read errors",
       EachSpell(PlanBadReads, FaultKind::kReadErrors, spec.read_error_percent_max)},
      {spec.misreads, "misreads",
       EachSpell(PlanBadReads, FaultKind::kMisreads, spec.misread_percent_max)},
      {spec.full_disks, "full disks",
       EachSpell(PlanStartAndEnd, FaultKind::kFullDisk, FaultKind::kFreeDisk)},
      {spec.bit_rot, "bit rot", EachSpell(PlanDamage, FaultKind::kBitRot, 3u)},
      {spec.lost_writes, "lost writes", EachSpell(PlanDamage, FaultKind::kLostWrite, 2u)},
      {spec.misdirected_writes, "misdirected writes",
       EachSpell(PlanDamage, FaultKind::kMisdirectedWrite, 1u)},
      {spec.lost_tails, "lost tails", EachSpell(PlanDamage, FaultKind::kLostTail, 2u)},
      {spec.lying_syncs, "lying syncs", EachSpell(PlanDamage, FaultKind::kLyingSync, 8u)},
      {spec.rollbacks, "rollbacks", EachSpell(PlanRollback)},
      {spec.wipes, "wipes", EachSpell(PlanWipe)},
      {spec.lost_files, "lost files", EachSpell(PlanLostFile)},
      {spec.member_changes, "member changes", PlanMemberChanges},
      {spec.competing_changes, "competing changes", PlanCompetingChanges},
      {spec.arbitrary_changes, "arbitrary changes", PlanArbitraryChanges},
      {spec.double_losses, "double losses", EachSpell(PlanDoubleLoss)},
      {spec.replacements, "replacements", EachSpell(PlanReplacement)},
      {spec.one_way_links, "one-way links", EachSpell(PlanOneWayLink)},
      {spec.aimed_faults, "aimed faults", PlanAimedFaults},
      {spec.crash_loops, "crash loops", EachSpell(PlanCrashLoop)},
      {spec.slow_threads, "slow threads", EachSpell(PlanSlowThread)},
      {spec.planned_stops, "planned stops",
       EachSpell(PlanStartAndEnd, FaultKind::kStopProcess, FaultKind::kRestart)},
  };
  PlanFrame frame = whole_frame;
  RandomStream damage(SubSeed(seed, "damaged nodes"), nullptr);
  frame.damage_nodes = DrawDamageNodes(spec, frame, damage);
  FaultPlan plan;
  for (const Row& row : rows) {
    if (!row.rate.on()) continue;
    RandomStream random(SubSeed(seed, row.stream), nullptr);
    FamilyPlanner family{spec, row.rate, frame, random, plan};
    row.plan(family);
  }
  RandomStream steps(SubSeed(seed, "faults at steps"), nullptr);
  PlanFaultsAtSteps(spec, frame, steps, plan);
  SortPlan(plan);
  return plan;
}

}  // namespace paxosstore::sim
