// Everything that defines a run, except its seed: cluster, workload, faults, phases. People write
// scenarios as text (scenarios/); tests build them in code.
#ifndef PAXOSSTORE_SIM_RUN_SCENARIO_H_
#define PAXOSSTORE_SIM_RUN_SCENARIO_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/runtime/time.h"
#include "sim/decisions.h"
#include "sim/faults/fault.h"
#include "sim/faults/fault_spec.h"
#include "sim/oracles/latency_bound.h"
#include "sim/probe/probe_options.h"
#include "sim/run/repair_spec.h"
#include "sim/workload/workload_spec.h"
#include "sim/world/world_options.h"

namespace paxosstore::sim {

struct Scenario {
  std::string name;
  WorldOptions world;  // its objects follow from the workload
  WorkloadSpec workload;
  FaultSpec faults;
  FaultPlan events;  // in addition to the random faults; in any order
  // Each seed draws its own subset of the fault families, their rates, and settings of cluster,
  // workload and storage.
  bool swarm = false;

  // The chance that a point with a rare but legal choice in core or storage is active in a run.
  // Nothing: no point is active; in a swarm the seed draws it. Only in the simulation build
  // (BuggifyIsCompiledIn).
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
  // The names of oracles that may fail; the run then ends and passes. For faults that nobody
  // promises to survive.
  std::vector<std::string> may_fail;

  // For one in this many seeds, the exact search also checks histories that the witness has proven.
  uint64_t search_one_seed_in = 16;
  LatencyBound latency;
  // Probes for power cuts that could have happened.
  ProbeOptions probe;
  // Whether a run may pass although no operation of a client was acknowledged.
  bool may_acknowledge_nothing = false;

  // If not 0, a campaign gives this scenario so many seeds for each seed that it gives to one of
  // the scenarios without a weight. The weight has no effect on a run.
  uint32_t campaign_weight = 0;
};

// The scenario that this seed runs: the same one, unless it is a swarm. The result is not a swarm.
Scenario DrawSwarm(const Scenario& scenario, uint64_t seed);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_SCENARIO_H_
