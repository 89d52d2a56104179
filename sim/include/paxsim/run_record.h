// The data that a campaign keeps about one run.
#ifndef PAXSIM_RUN_RECORD_H_
#define PAXSIM_RUN_RECORD_H_

#include <paxsim/counts.h>
#include <paxsim/judge.h>
#include <paxsim/performance.h>
#include <paxsim/runtime/time.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace paxsim {

struct RunRecord {
  uint64_t seed = 0;
  std::string scenario;  // the NamedCase::path of what was run
  std::string canary;    // the name of the deliberate bug if this is a canary run; otherwise empty
  std::optional<paxsim::Failure> failure;
  // The name of the oracle (check) that failed in a way that the scenario allows; empty if there
  // was no such failure.
  std::string allowed_failure;
  // The text of --continue-past that matches the first violation that the run continued past;
  // empty if there was none.
  std::string known_failure;
  std::string replay;  // the command that repeats the run; empty unless the run failed
  uint64_t trace_hash = 0;
  uint64_t events = 0;
  Duration virtual_time = {};
  uint64_t cpu_us = 0;
  uint64_t answered = 0;  // the number of client operations that succeeded
  uint64_t unknown = 0;
  uint64_t not_done = 0;
  // The program's own counters of this run, by name.
  Counts counters;
  // The request latencies at healthy nodes, keyed by the state of the other nodes, such as
  // "paused".
  std::map<std::string, Latencies> latencies;
  // Whether the run was repeated in another process with the same result.
  bool rerun = false;
  // When the run ended, in wall-clock milliseconds of its campaign's running time.
  uint64_t ended_ms = 0;
  paxsim::Counts faults = {};
  Counts sometimes;
  // Maps the description of each fixed fault that has a trigger (Fault::when) to whether it was
  // triggered.
  std::map<std::string, bool> conditions = {};
  // The costs and latencies; nullopt if the process died, or if an older build wrote the record.
  std::optional<Performance> performance = {};
  Tallies oracles = {};
};

// One row of a report on real (not simulated) nodes: the longest times that clients waited for an
// answer during one kind of fault.
struct WaitRow {
  std::string fault;  // the name of the kind of fault, or "no fault", or "several at once"
  uint64_t times = 0;
  // The longest wait of a client that first asked a node affected by the fault. `others` is the
  // longest of all other waits.
  Duration faulty = {};
  Duration others = {};
};

}  // namespace paxsim

#endif  // PAXSIM_RUN_RECORD_H_
