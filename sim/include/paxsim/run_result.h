// How to carry out one run of a Case, and what it returns.
#ifndef PAXSIM_RUN_RESULT_H_
#define PAXSIM_RUN_RESULT_H_

#include <paxsim/counts.h>
#include <paxsim/decisions.h>
#include <paxsim/fault.h>
#include <paxsim/judge.h>
#include <paxsim/performance.h>
#include <paxsim/trace.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace paxsim {

// The name of the oracle (check) that fails a run in which no client operation was acknowledged.
inline constexpr char kSomethingAcknowledged[] = "something is acknowledged";
// The oracle names reported for a run whose process died and for one that exceeded its time limit.
inline constexpr char kProcessDied[] = "crash", kRunHung[] = "hang";

// Identifies an operation of a client. Its random choices depend only on the seed and on these
// numbers.
struct ListedOperation {
  uint32_t client = 0;  // from 1
  uint64_t number = 0;  // from 1
  Instant at = {};      // the operation begins then, or when the client's previous one has ended
};

// The parts of a run that are given instead of drawn from the seed.
struct Plan {
  std::optional<FaultPlan> faults = {};  // replaces the random faults of Sim::Faults
  std::optional<std::vector<ListedOperation>> operations = {};  // in the order of their starts
  std::vector<Restriction> restrictions = {};
  // How long the clients continue after the faults have ended, if `operations` is set.
  Duration calm_time = {};
  // Each value gives the disks and the nodes other random choices, for the same faults and
  // operations.
  uint32_t variation = 0;
  // The length of the fault phase. It replaces that of Sim::Faults, and the event budget for it.
  std::optional<Duration> fault_time = {};
};

struct RunSettings {
  // If set, the run stops at this virtual time, and only what has happened until then is checked.
  std::optional<Instant> until;
  // If set, the run stops after the event with this number, without its final checks.
  std::optional<uint64_t> last_event;
  // If set, some random choices differ from those of the seed.
  std::optional<Variation> variation;
  // The run continues past violations that contain one of these texts (Judge::ContinuePast).
  std::vector<std::string> continue_past;
  // Whether to log every event and random draw in RunResult::trace_log, for comparing two runs.
  bool record = false;
  // Whether to return the random choices in RunResult::choices, for shrinking.
  bool choices = false;
  // If set, this callback receives a human-readable log of the run, one line per event.
  std::function<void(const std::string&)> trace;
  // If not null, the run is recorded here for visualization, except for Trace::replay. The trace
  // must be empty at the start. Recording slows the run down.
  Trace* recording = nullptr;
  // Whether the run may pass without an acknowledged operation, whatever the case demands.
  bool may_acknowledge_nothing = false;
};

struct RunResult {
  // The violation that failed the run; nullopt if it passed.
  std::optional<Failure> failure;
  // A violation that did not fail the run, because the case allows it or the run continued past it.
  std::optional<Failure> allowed_failure;
  uint64_t trace_hash = 0;
  uint64_t events = 0;
  Instant ended_at;  // the virtual time at which the run ended
  // The numbers of client operations that succeeded, whose outcome is unknown, and that were
  // refused.
  uint64_t answered = 0, unknown = 0, not_done = 0;
  Counts faults;     // the injected faults by kind, without the events that end a fault
  Counts sometimes;  // how often the run reached each rare branch
  Counts counters;   // whatever else the program counts
  // Maps the description of each fixed fault that has a trigger (Fault::when) to whether it was
  // triggered. It also has the other conditions that some run of a campaign must meet, such as a
  // request in the window of a latency bound.
  std::map<std::string, bool> conditions;
  // The occasions on which random choices had an effect (Decisions::made); see
  // RunSettings::choices.
  std::vector<Restriction> choices;
  // A binary log of all events and random draws; see RunSettings::record.
  std::string trace_log;
  // The latencies at healthy nodes, keyed by the state of the other nodes, such as "paused". It is
  // empty if the program does not measure them.
  std::map<std::string, Latencies> latencies;
  Performance performance;
  Tallies oracles;  // the judged and exempt cases of each oracle that has had any
};

}  // namespace paxsim

#endif  // PAXSIM_RUN_RESULT_H_
