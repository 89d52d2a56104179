// Faults that wait for a milestone.
#include <paxsim/planner.h>

#include <algorithm>

namespace paxsim {

// Half of the faults are injected at once. The others are injected up to 25 ms later, among the
// steps that follow the milestone.
Condition DrawCondition(std::span<const Milestone> milestones, RandomStream& random) {
  Condition when{.milestone = milestones[random.Below(milestones.size())]};
  when.times = static_cast<uint32_t>(1 + random.Below(uint64_t{1} << random.Below(4)));
  if (random.Below(2) == 0) when.delay = random.Between({}, Microseconds(200 << random.Below(8)));
  return when;
}

void PlanCrashLoop(FamilyPlanner& family, const Spell& spell,
                   std::span<const Milestone> milestones) {
  Fault crash{.at = spell.begin,
              .kind = family.random.Below(4) == 0 ? faults::kKillProcess : faults::kCrash,
              .node = family.DrawNode(),
              .lasts = std::max(spell.end - spell.begin, Microseconds(1))};
  // The first crash has no condition, so that all later ones count milestones from a restart.
  family.plan.push_back(crash);
  crash.when = DrawCondition(milestones, family.random);
  crash.when.node = crash.node;
  crash.when.repeats = static_cast<uint32_t>(1 + family.random.Below(4));
  family.plan.push_back(crash);
}

// An event takes no virtual time, so a slow read or a slow processor is modelled as a short pause
// after the event.
void PlanSlowThread(FamilyPlanner& family, const Spell& spell) {
  const NodeId node = family.DrawNode();
  const Duration each = Microseconds(500 << family.random.Below(7));
  const Condition when{
      .milestone = family.random.Below(2) == 0 ? milestones::kReads : milestones::kSends,
      .node = node,
      .repeats = static_cast<uint32_t>((spell.end - spell.begin).ns / each.ns)};
  family.plan.push_back(
      {.at = spell.begin, .kind = faults::kPause, .node = node, .when = when, .lasts = each});
}

}  // namespace paxsim
