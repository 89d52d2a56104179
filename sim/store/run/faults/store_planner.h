// Draws the random faults of a run of the store: the built-in families and the store's own.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_PLANNER_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_PLANNER_H_

#include <paxsim/planner.h>

#include <cstdint>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/run/faults/fault_spec.h"
#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim {

// The properties of a cluster that decide which faults it must tolerate.
struct ClusterTraits {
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

// The inputs and the progress of planning one family of the store.
struct StorePlanner : FamilyPlanner {
  const FaultSpec& spec;
  const ClusterTraits& cluster;
};

// Draws the random faults that `spec` describes, and returns them sorted by time. The result is a
// pure function of the arguments.
FaultPlan DrawPlan(uint64_t seed, const FaultSpec& spec, PlanFrame frame,
                   const ClusterTraits& cluster = {});

// For each membership change and each disk damage in `plan`, adds with the chance
// FaultSpec::faults_at_steps a fault that is triggered by a step of that change or of the disk's
// recovery.
void PlanFaultsAtSteps(const FaultSpec& spec, const PlanFrame& frame, RandomStream& random,
                       FaultPlan& plan);

// Returns the milestones that every busy node reaches after each of its starts.
std::vector<Milestone> CommonMilestones();

// Each of these functions appends all faults of one family to `family.plan`. These families cannot
// be planned one fault at a time, because they begin with special faults or their faults depend on
// each other.
void PlanAimedFaults(StorePlanner& family);
void PlanMemberChanges(StorePlanner& family);
void PlanCompetingChanges(StorePlanner& family);
void PlanArbitraryChanges(StorePlanner& family);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_STORE_PLANNER_H_
