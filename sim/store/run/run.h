// Runs one seed of one scenario from start to end, with all oracles.
//
// Deterministic: the same scenario, seed and options give the same report, whatever ran before in
// this process. A failed CHECK ends the run as a failure. It does not end the process.
#ifndef PAXOSSTORE_SIM_STORE_RUN_RUN_H_
#define PAXOSSTORE_SIM_STORE_RUN_RUN_H_

#include <paxsim/run_result.h>
#include <paxsim/trace.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/runtime/runtime.h"
#include "sim/store/library.h"
#include "sim/store/oracles/report.h"
#include "sim/store/run/run_report.h"
#include "sim/store/run/scenario.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

// A failed CHECK that matches RunSettings::continue_past ends the run without failing it.
struct RunOptions : RunSettings {
  // Whether to return the clients' operations and their results in RunReport::history.
  bool history = false;
  // If set, this callback receives every report of a node's action (a promise, a sent message, an
  // answer) that the oracles check. It slows the run down.
  std::function<void(Instant, const Report&)> hear;
  // Creates the replicas of guest nodes, which run in a separate process and may be another build.
  // Null if the run has no guests.
  ReplicaMaker* guests = nullptr;
  // Called at the end of the run, passed or failed, with the final state of its world.
  std::function<void(World&)> at_end;
};

// Supplies the programs that runs at Level::kNodes start. A binary calls this once, before any such
// run.
void SetNodePrograms(NodePrograms programs);

RunReport RunScenario(const Scenario& scenario, uint64_t seed, const RunOptions& options = {});

// Returns an explicit version of the scenario: the settings, faults and client operations that the
// run in `report` drew at random are listed as fixed ones. With the same seed it runs in the same
// way. REQUIRES: the report was made with RunSettings::choices.
Scenario WrittenOut(const Scenario& scenario, const RunReport& report);

// Returns the name of an actor in the run of `scenario` with `seed`, for FirstDifference.
std::string ActorName(const Scenario& scenario, uint64_t seed, ActorId actor);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_RUN_H_
