// Draws the random faults of a run in advance. Each family (category) of faults has its own random
// stream, so switching a family off, or changing its rate, does not change the others.
#ifndef PAXSIM_PLANNER_H_
#define PAXSIM_PLANNER_H_

#include <paxsim/families.h>
#include <paxsim/fault.h>
#include <paxsim/sim_random.h>

#include <cstdint>
#include <span>

namespace paxsim {

// The limits of a fault plan: the interval in which faults may start, and the cluster that they
// hit.
struct PlanFrame {
  Instant begin;
  Instant end;
  uint32_t nodes;
  LinkOptions normal_links;
  // The nodes whose disks may be damaged. Bit i stands for node i+1; 0 means any node.
  uint32_t damage_nodes = 0;
  // Whether node i+1 lies in zone i mod 3, and the program tolerates the loss of one zone.
  bool zones = false;
  // Whether as few as three of the nodes may be members, so that a minority is one node.
  bool members_change = false;
  // Whether a node discards what it cannot read, so that bad reads count as damage.
  bool bad_reads_damage = false;
  // The number of clients whose links the faults may hit.
  uint32_t clients = 0;

  bool HasLinks() const { return nodes + clients > 1; }
};

// Draws the random faults of `families`, and returns them family by family; see SortPlan. The
// result is a pure function of the arguments.
FaultPlan DrawFamilies(uint64_t seed, std::span<const FaultFamily> families,
                       const FaultLimits& limits, const PlanFrame& frame);

// Sorts the faults by time. Faults with equal times keep their order.
void SortPlan(FaultPlan& plan);

// The time interval of one random fault. It starts in [frame.begin, frame.end) and may end later.
struct Spell {
  Instant begin;
  Instant end;
};
// Draws one of `nodes` (bit i is node i+1), or any node if that is 0.
NodeId DrawAmong(uint32_t nodes, const PlanFrame& frame, RandomStream& random);
// Draws the target of a fault from the nodes in `rate.nodes`, or from all nodes if that is 0.
NodeId DrawNode(const FaultRate& rate, const PlanFrame& frame, RandomStream& random);
// Draws the target of a fault that damages a disk: from the nodes in `rate.nodes`, or from
// PlanFrame::damage_nodes if that is 0.
NodeId DrawDamaged(const FaultRate& rate, const PlanFrame& frame, RandomStream& random);
// Draws one node other than `node`, and returns it as a bit mask (bit i is node i+1). Returns 0
// if there is no other node.
uint32_t DrawOther(NodeId node, const PlanFrame& frame, RandomStream& random);
// Draws a non-empty set of nodes whose loss the cluster tolerates: a minority, or nodes of one
// zone. Returns it as a bit mask (bit i is node i+1).
uint32_t DrawMinority(const PlanFrame& frame, RandomStream& random);

// Holds the inputs and the progress of planning one family (category) of faults, such as crashes.
struct FamilyPlanner {
  const FaultLimits& limits;
  const FaultRate& rate;
  const PlanFrame& frame;
  RandomStream& random;
  FaultPlan& plan;           // the output; planned faults are appended in any order
  Instant at = frame.begin;  // the start time of the fault that was drawn last

  // Draws the start and end of the family's next fault into `spell`. Returns false if that start is
  // too late, which ends the family.
  bool NextSpell(Spell& spell);
  NodeId DrawNode() { return paxsim::DrawNode(rate, frame, random); }
  NodeId DrawDamaged() { return paxsim::DrawDamaged(rate, frame, random); }
};

// Returns a function that plans a family by calling `plan_spell` for each of its spells.
inline auto EachSpell(auto plan_spell, auto... arguments) {
  return [=](FamilyPlanner& family) {
    for (Spell spell; family.NextSpell(spell);) plan_spell(family, spell, arguments...);
  };
}

// Draws a condition that waits for one of `milestones`.
Condition DrawCondition(std::span<const Milestone> milestones, RandomStream& random);

// Each of these functions appends to `family.plan` the events of one fault that lasts for the
// interval `spell`.
void PlanStart(FamilyPlanner& family, const Spell& spell, FaultKind start);
void PlanStartAndEnd(FamilyPlanner& family, const Spell& spell, FaultKind start, FaultKind end);

}  // namespace paxsim

#endif  // PAXSIM_PLANNER_H_
