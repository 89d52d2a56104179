// Everything that defines a run, except its seed: cluster, workload, faults, phases. People write
// scenarios as text (scenarios/); tests build them in code.
#ifndef PAXOSSTORE_SIM_STORE_RUN_SCENARIO_H_
#define PAXOSSTORE_SIM_STORE_RUN_SCENARIO_H_

#include <paxsim/decisions.h>
#include <paxsim/performance.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/runtime/runtime.h"
#include "sim/store/clients/workload/workload_spec.h"
#include "sim/store/library.h"
#include "sim/store/nodes/node_options.h"
#include "sim/store/oracles/probe/probe_options.h"
#include "sim/store/run/faults/fault_spec.h"
#include "sim/store/run/faults/store_faults.h"
#include "sim/store/shards/world_options.h"

namespace paxosstore::sim {

// Describes the damage and the write load of a run's repair phase (end_phases.h), which checks that
// the cluster repairs itself.
struct RepairSpec {
  enum class Damage : uint8_t {
    kNone,          // The run has no repair phase.
    kMissedWrites,  // A replica is disconnected and misses the last writes to some objects.
    kLogRot,        // A bit flips in a value that the log of a replica still needs.
    // A replica's storage engine holds a wrong hash field, with a valid checksum.
    kWrongElement,
    kLostDisk,  // A node restarts with an empty disk.
    // The members change, so the replicas must do a state transfer of all objects.
    kMemberChange,
  };
  enum class Load : uint8_t {
    kNone,
    kNewKeys,  // Each write creates a key whose name sorts after all others.
    kHotKey,   // All writes go to the fields of one hash.
  };

  Damage damage = Damage::kNone;
  Load load = Load::kNone;
  // How long the background writer waits after each answer before its next write.
  Duration pause = Milliseconds(10);
};

// Describes a run's load phase (load/load_phase.h), in which work takes time.
struct LoadSpec {
  // What open-loop clients write during an overload.
  enum class Burst : uint8_t { kNone, kStrings, kHashes, kHotKey };
  // The request that competes with a writer at another node.
  enum class Expensive : uint8_t {
    kNone,
    kRemoval,  // One command removes `elements` members of a sorted set.
    kRead,     // One command reads them.
    kScript,   // A script adds them one by one.
    kLoop,     // A script computes for 1,000 steps for each of them, and then writes.
    kBatch,    // Many commands that arrive together add them.
  };

  bool on() const { return burst != Burst::kNone || expensive != Expensive::kNone; }

  Burst burst = Burst::kNone;
  Expensive expensive = Expensive::kNone;
  uint32_t slowness = 1;      // All work takes this many times its cost.
  uint32_t in_flight = 1024;  // A node admits this many requests of a burst at a time.
  uint32_t elements = 10'000;
};

// Maps the names of thresholds (thresholds.def), without their leading k, to values. A value above
// the usual one has no effect.
using ThresholdValues = std::map<std::string, uint64_t>;

struct Scenario {
  std::string name;
  Level level = Level::kShards;
  NodeOptions node;  // These options apply only at Level::kNodes.
  // The simulated cluster: its nodes, links, disks and settings. WorldOptions::objects is derived
  // from `workload`.
  WorldOptions world;
  WorkloadSpec workload;
  FaultSpec faults;
  FaultPlan events;  // Fixed faults, in any order. They occur in addition to the random faults.
  // Whether this scenario uses swarm testing: each seed draws its own subset of the kinds of
  // faults, their rates, and the settings of the cluster, the workload and the storage.
  bool swarm = false;

  // The chance that each buggify point (a place where core or storage may make a rare but legal
  // choice) is active in a run. If unset, no point is active, unless `swarm` draws the chance.
  std::optional<Ratio> buggify;
  ThresholdValues thresholds;  // the thresholds that are lower than on a real node

  // The lengths of a run's phases. For `fault_time`, faults happen under load. Then all faults end,
  // and the cluster has `grace` to recover. During `calm_time`, every client operation must
  // succeed. Then the clients stop, and the replicas must agree within `convergence_max`, or within
  // a bound derived from the settings if that is longer.
  Duration fault_time = Seconds(8);
  Duration grace = Seconds(3);
  Duration calm_time = Seconds(2);
  Duration convergence_max = Seconds(30);
  // The approximate number of simulator events that a run should take. Its phases end early to meet
  // this budget (Options::event_budget). 0 means that the phases have their full lengths.
  uint64_t event_budget = 0;
  // Whether the run ends with a phase that measures the delay of requests after a node stops. The
  // phases of `idle` and `repair` come before it, in this order (end_phases.h).
  bool failover = false;
  bool idle = false;
  RepairSpec repair;
  LoadSpec load;  // The load phase follows all others.

  // Restrictions that shrinking has added. Each limits one kind of random choice, such as frame
  // loss, to the listed occasions.
  std::vector<Restriction> only;

  // Whether the scenario may contain faults that damage the content of a disk. An affected node may
  // refuse to continue.
  bool storage_damage = false;
  // The names of the oracles that are allowed to fail. Such a failure ends the run, and the run
  // passes. This is for faults that the store does not promise to survive.
  std::vector<std::string> may_fail;

  // One in this many seeds also runs the exhaustive linearizability search on short histories that
  // the fast check (sim/store/model/history/witness.h) has already accepted. 0 means never.
  uint64_t search_one_seed_in = 16;
  std::vector<LatencyBound> latency_bounds;
  // How often the run checks that a node could recover from a power cut at that moment, without
  // actually crashing the node.
  ProbeOptions probe;
  // Whether a run may pass although no operation of a client was acknowledged.
  bool may_acknowledge_nothing = false;

  // If not 0, a campaign gives this scenario this many seeds for each seed that it gives to a
  // scenario without a weight. The weight has no effect on a run.
  uint32_t campaign_weight = 0;
};

// If Scenario::swarm is set, draws the settings and fault rates for `seed` and returns the
// resulting scenario, with `swarm` cleared. Otherwise returns `scenario` unchanged.
Scenario DrawSwarm(const Scenario& scenario, uint64_t seed);

struct NamedScenario {
  std::string path;  // the path of the scenario file, as a user would type it
  sim::Scenario scenario;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_SCENARIO_H_
