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

// One function per family of faults. Each appends its faults to `plan` in any order.
void PlanCrashes(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                 FaultPlan& plan);
void PlanMemberChanges(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                       FaultPlan& plan);
void PlanStops(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
               FaultPlan& plan);
void PlanPauses(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                FaultPlan& plan);
void PlanPartitions(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan);
void PlanBadLinks(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                  FaultPlan& plan);
void PlanClockErrors(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                     FaultPlan& plan);
void PlanDiskStalls(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan);
void PlanSyncErrors(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan);
void PlanSlowDisks(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan);
void PlanZoneOutages(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                     FaultPlan& plan);
void PlanRings(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
               FaultPlan& plan);
void PlanFlapping(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                  FaultPlan& plan);
void PlanSlowLinks(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan);
void PlanBandwidth(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan);
void PlanCorruption(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan);
void PlanConnectionResets(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                          FaultPlan& plan);
void PlanReadErrors(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan);
void PlanMisreads(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                  FaultPlan& plan);
void PlanFullDisks(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan);
void PlanBitRot(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                FaultPlan& plan);
void PlanLostWrites(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan);
void PlanMisdirectedWrites(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                           FaultPlan& plan);
void PlanLostTails(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan);
void PlanLyingSyncs(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan);
void PlanRollbacks(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan);
void PlanLostFiles(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                   FaultPlan& plan);
void PlanWipes(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
               FaultPlan& plan);
void PlanDoubleLosses(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                      FaultPlan& plan);
void PlanReplacements(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                      FaultPlan& plan);
void PlanOneWayLinks(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                     FaultPlan& plan);
void PlanCompetingChanges(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                          FaultPlan& plan);
void PlanArbitraryChanges(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                          FaultPlan& plan);
void PlanAimedFaults(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                     FaultPlan& plan);
void PlanCrashLoops(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                    FaultPlan& plan);
void PlanSlowThreads(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                     FaultPlan& plan);
// Adds faults at the steps of the changes of members and of the lost disks that `plan` has.
void PlanFaultsAtSteps(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                       FaultPlan& plan);

// The start and end of one fault of a family. It starts in [frame.begin, frame.end) and may end
// later.
struct Spell {
  Instant begin;
  Instant end;
};
// Draws the next spell of a family. Returns false if no more spells may start. `at` is the start of
// the previous spell, initially frame.begin, and is advanced.
bool NextSpell(const FaultRate& rate, const PlanFrame& frame, RandomStream& random, Instant& at,
               Spell& spell);
// Draws one of the nodes that the family may hit.
NodeId DrawNode(const FaultRate& rate, const PlanFrame& frame, RandomStream& random);
// Like DrawNode for a family that damages disks: defaults to PlanFrame::damage_nodes.
NodeId DrawDamaged(const FaultRate& rate, const PlanFrame& frame, RandomStream& random);
// Returns one node other than `node`, as a set. REQUIRES: there are at least two nodes.
uint32_t DrawOther(NodeId node, const PlanFrame& frame, RandomStream& random);
// Draws a set of nodes that has at least one node, and fewer than half of any group of replicas.
uint32_t DrawMinority(const PlanFrame& frame, RandomStream& random);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_PLANNER_H_
