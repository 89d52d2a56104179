// Partitions and bad links.
#include <paxsim/planner.h>

namespace paxsim {
namespace {

// Draws a non-empty proper subset of the nodes. A single node is a side by itself.
uint32_t DrawSide(const PlanFrame& frame, RandomStream& random) {
  if (frame.nodes < 2) return 1;
  const uint64_t all = (uint64_t{1} << frame.nodes) - 1;
  return static_cast<uint32_t>(1 + random.Below(all - 1));
}

// Draws a ratio between 0 and `most`, in steps of 1% of `most`.
Ratio UpTo(Ratio most, RandomStream& random) {
  return {most.numerator * random.Below(101), most.denominator * 100};
}

}  // namespace

void PlanPartition(FamilyPlanner& family, const Spell& spell) {
  if (!family.frame.HasLinks()) return;
  Fault fault{.at = spell.begin, .kind = faults::kPartition};
  const uint64_t shape = family.random.Below(3);
  if (shape == 0) {
    fault.kind = faults::kIsolate;
    fault.node = family.DrawNode();
  } else {
    if (shape == 1) fault.kind = faults::kBlockOneWay;
    fault.nodes = DrawSide(family.frame, family.random);
  }
  family.plan.push_back(fault);
  family.plan.push_back({.at = spell.end, .kind = faults::kUnblock});
}

void PlanBadLinks(FamilyPlanner& family, const Spell& spell) {
  Fault fault{.at = spell.begin, .kind = faults::kLinks};
  fault.links.loss = UpTo(family.limits.loss_max, family.random);
  fault.links.duplicate = UpTo(family.limits.duplicate_max, family.random);
  fault.links.reorder = UpTo(family.limits.reorder_max, family.random);
  fault.links.reorder_delay_max = family.random.Between({}, family.limits.latency_max);
  fault.links.latency.base = family.frame.normal_links.latency.base;
  fault.links.latency.jitter = family.random.Between({}, family.limits.latency_max);
  family.plan.push_back(fault);
  family.plan.push_back(
      {.at = spell.end, .kind = faults::kLinks, .links = family.frame.normal_links});
}

}  // namespace paxsim
