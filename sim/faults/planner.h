// Draws fault plans. Each family has its own random stream. So switching a family off, or changing
// its rate, does not change the others.
#ifndef PAXOSSTORE_SIM_FAULTS_PLANNER_H_
#define PAXOSSTORE_SIM_FAULTS_PLANNER_H_

#include <cstdint>

#include "sim/faults/fault.h"
#include "sim/faults/fault_spec.h"
#include "sim/kernel/sim_random.h"

namespace paxosstore::sim {

// The time in which faults may start, and their possible targets.
struct PlanFrame {
  Instant begin;
  Instant end;
  uint32_t nodes;
  LinkOptions normal_links;
  uint32_t damage_nodes = 0;          // nodes whose disks may be damaged; 0: any
  uint32_t initial_members = 0;       // as in WorldOptions
  uint32_t groups = 0;                // the number of slot groups, if the nodes lie in zones
  bool repair = false;                // as in StoreOptions
  bool majority_may_be_lost = false;  // as in WorldOptions
};

// Returns a plan sorted by time. The plan is a pure function of the arguments.
FaultPlan DrawPlan(uint64_t seed, const FaultSpec& spec, const PlanFrame& frame);

// Sorts by time; equal times keep their order.
void SortPlan(FaultPlan& plan);

// Adds faults at the steps of the changes of members and of the lost disks that `plan` has.
void PlanFaultsAtSteps(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                       FaultPlan& plan);

// The start and end of one fault of a family. It starts in [frame.begin, frame.end) and may end
// later.
struct Spell {
  Instant begin;
  Instant end;
};
// Draws one of the nodes that the family may hit.
NodeId DrawNode(const FaultRate& rate, const PlanFrame& frame, RandomStream& random);
// Like DrawNode for a family that damages disks: defaults to PlanFrame::damage_nodes.
NodeId DrawDamaged(const FaultRate& rate, const PlanFrame& frame, RandomStream& random);
// Returns one node other than `node`, as a set. REQUIRES: there are at least two nodes.
uint32_t DrawOther(NodeId node, const PlanFrame& frame, RandomStream& random);
// Draws a set of nodes that has at least one node, and fewer than half of any group of replicas.
uint32_t DrawMinority(const PlanFrame& frame, RandomStream& random);

// Holds the inputs and the progress of planning one family of faults.
struct FamilyPlanner {
  const FaultSpec& spec;
  const FaultRate& rate;
  const PlanFrame& frame;
  RandomStream& random;
  FaultPlan& plan;           // The faults are appended in any order.
  Instant at = frame.begin;  // The start of the previous spell.

  // Draws the next spell. Returns false if no more spells may start.
  bool NextSpell(Spell& spell);
  NodeId DrawNode() { return sim::DrawNode(rate, frame, random); }
  NodeId DrawDamaged() { return sim::DrawDamaged(rate, frame, random); }
};

// Each of these functions plans the faults of one spell.
void PlanCrash(FamilyPlanner& family, const Spell& spell);
void PlanZoneOutage(FamilyPlanner& family, const Spell& spell);
void PlanPartition(FamilyPlanner& family, const Spell& spell);
void PlanBadLinks(FamilyPlanner& family, const Spell& spell);
void PlanRing(FamilyPlanner& family, const Spell& spell);
void PlanFlapping(FamilyPlanner& family, const Spell& spell);
void PlanSlowLink(FamilyPlanner& family, const Spell& spell);
void PlanOneWayLink(FamilyPlanner& family, const Spell& spell);
void PlanBandwidth(FamilyPlanner& family, const Spell& spell);
void PlanCorruption(FamilyPlanner& family, const Spell& spell);
void PlanDiskStall(FamilyPlanner& family, const Spell& spell);
void PlanSlowDisk(FamilyPlanner& family, const Spell& spell);
void PlanDamage(FamilyPlanner& family, const Spell& spell, FaultKind kind, uint64_t amount_max);
void PlanBadReads(FamilyPlanner& family, const Spell& spell, FaultKind kind, uint64_t percent_max);
void PlanRollback(FamilyPlanner& family, const Spell& spell);
void PlanLostFile(FamilyPlanner& family, const Spell& spell);
void PlanWipe(FamilyPlanner& family, const Spell& spell);
void PlanDoubleLoss(FamilyPlanner& family, const Spell& spell);
void PlanReplacement(FamilyPlanner& family, const Spell& spell);
void PlanCrashLoop(FamilyPlanner& family, const Spell& spell);
void PlanSlowThread(FamilyPlanner& family, const Spell& spell);

// Each of these functions plans a whole family, because the family has faults before its first
// spell, or its spells depend on each other.
void PlanClockErrors(FamilyPlanner& family);
void PlanAimedFaults(FamilyPlanner& family);
void PlanMemberChanges(FamilyPlanner& family);
void PlanCompetingChanges(FamilyPlanner& family);
void PlanArbitraryChanges(FamilyPlanner& family);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_PLANNER_H_
