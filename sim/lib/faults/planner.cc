#include <paxsim/planner.h>

#include <algorithm>
#include <bit>

#include "core/base/planted_bug.h"

namespace paxsim {

bool FamilyPlanner::NextSpell(Spell& spell) {
  // The gap between two starts is up to twice the mean. Spells of one family may overlap, because
  // the gap ignores their length.
  at = std::max(at, Instant{} + rate.from) + random.Between({}, rate.every * 2);
  if (at >= frame.end || (rate.until.ns > 0 && at >= Instant{} + rate.until)) return false;
  spell.begin = at;
  spell.end = at + random.Between(rate.length_min, rate.length_max);
  return true;
}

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

NodeId DrawNode(const FaultRate& rate, const PlanFrame& frame, RandomStream& random) {
  return DrawAmong(rate.nodes, frame, random);
}

NodeId DrawDamaged(const FaultRate& rate, const PlanFrame& frame, RandomStream& random) {
  return DrawAmong(rate.nodes != 0 ? rate.nodes : frame.damage_nodes, frame, random);
}

uint32_t DrawOther(NodeId node, const PlanFrame& frame, RandomStream& random) {
  if (frame.nodes < 2) return 0;
  const auto step = static_cast<uint32_t>(1 + random.Below(frame.nodes - 1));
  return 1u << ((node.value() - 1 + step) % frame.nodes);
}

uint32_t DrawMinority(const PlanFrame& frame, RandomStream& random) {
  const uint32_t among = frame.zones ? 0b001'001'001'001u << random.Below(3) : ~0u;
  uint32_t most = frame.members_change ? 1 : std::max((frame.nodes - 1) / 2, 1u);
  if (frame.zones) most = std::max(frame.nodes / 3, 1u);
  uint32_t nodes = 0;
  for (uint64_t left = 1 + random.Below(most); left > 0; --left) {
    nodes |= 1u << (DrawAmong(among & ~nodes, frame, random).value() - 1);
  }
  return nodes;
}

// Half of the faults are injected at once. The others are injected up to 25 ms later, among the
// steps that follow the milestone.
Condition DrawCondition(std::span<const Milestone> milestones, RandomStream& random) {
  Condition when{.milestone = milestones[random.Below(milestones.size())]};
  when.times = static_cast<uint32_t>(1 + random.Below(uint64_t{1} << random.Below(4)));
  if (random.Below(2) == 0) when.delay = random.Between({}, Microseconds(200 << random.Below(8)));
  return when;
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

FaultPlan DrawFamilies(uint64_t seed, std::span<const FaultFamily> families,
                       const FaultLimits& limits, const PlanFrame& frame) {
  FaultPlan plan;
  for (const FaultFamily& family : families) {
    if (!family.rate.on()) continue;
    RandomStream random(SubSeed(seed, family.name), nullptr);
    FamilyPlanner planner{limits, family.rate, frame, random, plan};
    family.plan(planner);
  }
  return plan;
}

void SortPlan(FaultPlan& plan) {
  std::stable_sort(plan.begin(), plan.end(),
                   [](const Fault& a, const Fault& b) { return a.at < b.at; });
}

}  // namespace paxsim
