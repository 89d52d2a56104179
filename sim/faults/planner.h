// Draws the random faults of a run in advance. Each family (category) of faults has its own random
// stream, so switching a family off, or changing its rate, does not change the others.
#ifndef PAXOSSTORE_SIM_FAULTS_PLANNER_H_
#define PAXOSSTORE_SIM_FAULTS_PLANNER_H_

#include <cstdint>

#include "sim/faults/fault.h"
#include "sim/faults/fault_spec.h"
#include "sim/kernel/sim_random.h"

namespace paxosstore::sim {

// The limits of a fault plan: the interval in which faults may start, and the cluster that they
// hit.
struct PlanFrame {
  Instant begin;
  Instant end;
  uint32_t nodes;
  LinkOptions normal_links;
  // The nodes whose disks may be damaged. Bit i stands for node i+1; 0 means any node.
  uint32_t damage_nodes = 0;
  // The number of nodes that are members at the start, while the others wait to be added. 0 means
  // that all nodes are members.
  uint32_t initial_members = 0;
  // The number of groups of hash slots that can be moved between nodes; 0 if slots cannot move.
  uint32_t groups = 0;
  // Whether nodes repair damaged data from other replicas (StoreOptions::repair).
  bool repair = false;
  // Whether disk damage may hit one node more than the cluster tolerates.
  bool majority_may_be_lost = false;
};

// Draws the random faults that `spec` describes, and returns them sorted by time. The result is a
// pure function of the arguments.
FaultPlan DrawPlan(uint64_t seed, const FaultSpec& spec, const PlanFrame& frame);

// Sorts the faults by time. Faults with equal times keep their order.
void SortPlan(FaultPlan& plan);

// For each membership change and each disk damage in `plan`, adds with the chance
// FaultSpec::faults_at_steps a fault that is triggered by a step of that change or of the disk's
// recovery.
void PlanFaultsAtSteps(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                       FaultPlan& plan);

// The time interval of one random fault. It starts in [frame.begin, frame.end) and may end later.
struct Spell {
  Instant begin;
  Instant end;
};
// Draws the target of a fault from the nodes in `rate.nodes`, or from all nodes if that is 0.
NodeId DrawNode(const FaultRate& rate, const PlanFrame& frame, RandomStream& random);
// Draws the target of a fault that damages a disk: from the nodes in `rate.nodes`, or from
// PlanFrame::damage_nodes if that is 0.
NodeId DrawDamaged(const FaultRate& rate, const PlanFrame& frame, RandomStream& random);
// Draws one node other than `node`, and returns it as a bit mask (bit i is node i+1). REQUIRES:
// there are at least two nodes.
uint32_t DrawOther(NodeId node, const PlanFrame& frame, RandomStream& random);
// Draws a non-empty set of nodes that holds fewer than half of the replicas of any object. Returns
// it as a bit mask (bit i is node i+1).
uint32_t DrawMinority(const PlanFrame& frame, RandomStream& random);

// Holds the inputs and the progress of planning one family (category) of faults, such as crashes.
struct FamilyPlanner {
  const FaultSpec& spec;
  const FaultRate& rate;
  const PlanFrame& frame;
  RandomStream& random;
  FaultPlan& plan;           // the output; planned faults are appended in any order
  Instant at = frame.begin;  // the start time of the fault that was drawn last

  // Draws the start and end of the family's next fault into `spell`. Returns false if that start is
  // too late, which ends the family.
  bool NextSpell(Spell& spell);
  NodeId DrawNode() { return sim::DrawNode(rate, frame, random); }
  NodeId DrawDamaged() { return sim::DrawDamaged(rate, frame, random); }
};

// Each of these functions appends to `family.plan` the events of one fault that lasts for the
// interval `spell`.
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

// Each of these functions appends all faults of one family to `family.plan`. These families cannot
// be planned one fault at a time, because they begin with special faults or their faults depend on
// each other.
void PlanClockErrors(FamilyPlanner& family);
void PlanAimedFaults(FamilyPlanner& family);
void PlanMemberChanges(FamilyPlanner& family);
void PlanCompetingChanges(FamilyPlanner& family);
void PlanArbitraryChanges(FamilyPlanner& family);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_PLANNER_H_
