// Runs one seed of one scenario from start to end, with all oracles.
//
// Deterministic: the same scenario, seed and options give the same report, whatever ran before in
// this process. A failed CHECK ends the run as a failure. It does not end the process.
#ifndef PAXOSSTORE_SIM_RUN_RUN_H_
#define PAXOSSTORE_SIM_RUN_RUN_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "core/runtime/time.h"
#include "sim/run/run_report.h"
#include "sim/run/scenario.h"
#include "sim/store/oracles/report.h"
#include "sim/store/world/world.h"
#include "sim/trace/trace.h"

namespace paxosstore::sim {

// The oracle that fails a run in which no operation was acknowledged.
inline constexpr char kSomethingAcknowledged[] = "something is acknowledged";

struct RunOptions {
  // Stop at this time and check what has happened until then.
  std::optional<Instant> until;
  bool record = false;   // fill RunReport::trace_log
  bool tape = false;     // fill RunReport::tape
  bool history = false;  // fill RunReport::history
  // If set, this callback receives every report that goes to the oracles. It slows the run down.
  std::function<void(Instant, const Report&)> hear;
  // If set, this callback receives one line for every event.
  std::function<void(const std::string&)> trace;
  // If not null, the run is recorded here for visualization, except for Trace::replay. The trace
  // must be empty at the start. Recording slows the run down.
  Trace* recording = nullptr;
  // If not null, this creates the replicas of the guest nodes.
  ReplicaMaker* guests = nullptr;
  // Called at the end of the run, passed or failed, with the final state of its world.
  std::function<void(World&)> at_end;
};

RunReport RunScenario(const Scenario& scenario, uint64_t seed, const RunOptions& options = {});

// Returns the scenario with everything that this run has drawn written out: it has no random
// faults, is not a swarm, and has a script for the clients. With the same seed it runs in the same
// way. REQUIRES: the report has a tape.
Scenario WrittenOut(const Scenario& scenario, const RunReport& report);

// Returns the name of an actor in the run of `scenario` with `seed`, for FirstDifference.
std::string ActorName(const Scenario& scenario, uint64_t seed, ActorId actor);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_RUN_H_
