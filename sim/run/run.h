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
#include "sim/oracles/report.h"
#include "sim/run/run_report.h"
#include "sim/run/scenario.h"
#include "sim/trace/trace.h"
#include "sim/world/world.h"

namespace paxosstore::sim {

// The oracle that fails a run in which no operation was acknowledged.
inline constexpr char kSomethingAcknowledged[] = "something is acknowledged";

struct RunOptions {
  // Stop at this time and check what has happened until then.
  std::optional<Instant> until;
  bool record = false;   // fill RunReport::trace_log
  bool tape = false;     // fill RunReport::tape
  bool history = false;  // fill RunReport::history
  // Gets every report to the oracles. Slow.
  std::function<void(Instant, const Report&)> hear;
  std::function<void(const std::string&)> trace;  // gets a line about every event
  // If not null, gets the run to be drawn, except for Trace::replay. It must be empty before. Slow.
  Trace* recording = nullptr;
  // Null, or plays some of the nodes.
  ReplicaMaker* guests = nullptr;
  // Called at the end of the run, passed or failed, with the final state of its world.
  std::function<void(World&)> at_end;
};

RunReport RunScenario(const Scenario& scenario, uint64_t seed, const RunOptions& options = {});

// The scenario with everything that this run has drawn written out: no random faults, no swarm, and
// a script for the clients. With the same seed it runs in the same way. REQUIRES: the report has a
// tape.
Scenario WrittenOut(const Scenario& scenario, const RunReport& report);

// The name of an actor of a run of `scenario` under `seed`, for FirstDifference.
std::string ActorName(const Scenario& scenario, uint64_t seed, ActorId actor);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_RUN_H_
