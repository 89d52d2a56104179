// Everything that defines a run, except its seed: cluster, workload, faults, phases. People write
// scenarios as text (scenarios/); tests build them in code.
#ifndef PAXOSSTORE_SIM_RUN_SCENARIO_H_
#define PAXOSSTORE_SIM_RUN_SCENARIO_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/runtime/time.h"
#include "sim/faults/fault.h"
#include "sim/faults/fault_spec.h"
#include "sim/kernel/decisions.h"
#include "sim/run/repair_spec.h"
#include "sim/store/oracles/latency_bound.h"
#include "sim/store/probe/probe_options.h"
#include "sim/store/workload/workload_spec.h"
#include "sim/store/world/world_options.h"

namespace paxosstore::sim {

struct Scenario {
  std::string name;
  WorldOptions world;  // The objects of the world are derived from the workload.
  WorkloadSpec workload;
  FaultSpec faults;
  FaultPlan events;  // Fixed faults, in any order. They occur in addition to the random faults.
  // If true, each seed draws its own subset of the fault families, their rates, and the settings of
  // the cluster, the workload and the storage.
  bool swarm = false;

  // The chance that a point with a rare but legal choice in core or storage is active in a run.
  // If unset, no point is active, except that a swarm draws the chance. It has an effect only in
  // the simulation build (BuggifyIsCompiledIn).
  std::optional<Ratio> buggify;

  // The phases, in order. First faults happen under load. Then all faults end, and after `grace`
  // every operation of the clients must succeed. Then the clients stop, and the replicas must agree
  // within `convergence_max`, or within the time that the settings explain if that is longer.
  Duration fault_time = Seconds(8);
  Duration grace = Seconds(3);
  Duration calm_time = Seconds(2);
  Duration convergence_max = Seconds(30);
  // If not 0, the fault phase and the calm phase may end early, so that the run has about this many
  // events (event_budget.h).
  uint64_t event_budget = 0;
  // A failover phase, an idle phase and a repair phase may follow, in this order (end_phases.h).
  bool failover = false;
  bool idle = false;
  RepairSpec repair;

  // Choices that have their calm result instead of a random one, because shrinking has removed
  // them.
  std::vector<Restriction> only;

  // Faults that damage the content of a disk may occur. An affected node may refuse to continue.
  bool storage_damage = false;
  // The names of the oracles that are allowed to fail. Such a failure ends the run, and the run
  // passes. This is for faults that the store does not promise to survive.
  std::vector<std::string> may_fail;

  // For one in this many seeds, the exact search also checks histories that the witness has proven.
  uint64_t search_one_seed_in = 16;
  LatencyBound latency;
  // Probes for power cuts that could have happened.
  ProbeOptions probe;
  // Whether a run may pass although no operation of a client was acknowledged.
  bool may_acknowledge_nothing = false;

  // If not 0, a campaign gives this scenario this many seeds for each seed that it gives to a
  // scenario without a weight. The weight has no effect on a run.
  uint32_t campaign_weight = 0;
};

// Returns the scenario that this seed runs, which is `scenario` itself unless that is a swarm. The
// result is never a swarm.
Scenario DrawSwarm(const Scenario& scenario, uint64_t seed);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_SCENARIO_H_
