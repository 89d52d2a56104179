// Faults of single links, rings, and damaged frames.
#include <paxsim/planner.h>

namespace paxsim {

void PlanRing(FamilyPlanner& family, const Spell& spell) {
  if (family.frame.nodes < 3) return;
  const auto variant = static_cast<int64_t>(family.random.Below(6));
  family.plan.push_back({.at = spell.begin, .kind = faults::kRing, .amount = variant});
  family.plan.push_back({.at = spell.end, .kind = faults::kUnblock});
}

void PlanFlapping(FamilyPlanner& family, const Spell& spell) {
  if (!family.frame.HasLinks()) return;
  Fault fault{.kind = faults::kCutLink, .node = family.DrawNode()};
  fault.nodes = DrawOther(fault.node, family.frame, family.random);
  const auto flap = [&] { return family.random.Between(Milliseconds(1), family.limits.flap_max); };
  for (Instant when = spell.begin; when < spell.end;) {
    fault.at = when;
    fault.kind = faults::kCutLink;
    family.plan.push_back(fault);
    fault.at = when = when + flap();
    fault.kind = faults::kRestoreLink;
    family.plan.push_back(fault);
    when = when + flap();
  }
}

void PlanSlowLink(FamilyPlanner& family, const Spell& spell) {
  if (!family.frame.HasLinks()) return;
  Fault fault{.at = spell.begin, .kind = faults::kSlowLink, .node = family.DrawNode()};
  fault.nodes = DrawOther(fault.node, family.frame, family.random);
  fault.length = family.random.Between(Milliseconds(1), family.limits.slow_link_max);
  family.plan.push_back(fault);
  fault.at = spell.end;
  fault.length = {};
  family.plan.push_back(fault);
}

void PlanOneWayLink(FamilyPlanner& family, const Spell& spell) {
  if (!family.frame.HasLinks()) return;
  Fault fault{.at = spell.begin,
              .kind = faults::kBadLink,
              .node = family.DrawNode(),
              .links = family.frame.normal_links,
              .lasts = spell.end - spell.begin};
  fault.nodes = DrawOther(fault.node, family.frame, family.random);
  switch (family.random.Below(3)) {
    case 0:
      fault.kind = faults::kBlockLink;
      break;
    case 1:
      fault.links.loss = {1 + family.random.Below(9), 10};
      break;
    default:  // Frames overtake each other if the jitter is large.
      fault.links.latency.base =
          fault.links.latency.base + Milliseconds(1 << family.random.Below(9));
      if (family.random.Below(2) == 0) fault.links.latency.jitter = fault.links.latency.base;
      fault.links.duplicate = {family.random.Below(3), 4};
  }
  family.plan.push_back(fault);
}

void PlanBandwidth(FamilyPlanner& family, const Spell& spell) {
  Fault fault{.at = spell.begin, .kind = faults::kBandwidth, .node = family.DrawNode()};
  fault.amount = static_cast<int64_t>(family.limits.bandwidth_min << family.random.Below(6));
  family.plan.push_back(fault);
  fault.at = spell.end;
  fault.amount = 0;
  family.plan.push_back(fault);
}

void PlanCorruption(FamilyPlanner& family, const Spell& spell) {
  const uint64_t most =
      1000 * family.limits.corrupt_max.numerator / family.limits.corrupt_max.denominator;
  const auto of_thousand = static_cast<int64_t>(1 + family.random.Below(most + 1));
  family.plan.push_back({.at = spell.begin, .kind = faults::kCorruptFrames, .amount = of_thousand});
  family.plan.push_back({.at = spell.end, .kind = faults::kCorruptFrames});
}

}  // namespace paxsim
