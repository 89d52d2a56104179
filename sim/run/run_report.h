// The result of one run.
#ifndef PAXOSSTORE_SIM_RUN_RUN_REPORT_H_
#define PAXOSSTORE_SIM_RUN_RUN_REPORT_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/buggify.h"
#include "core/base/sometimes.h"
#include "core/replica/shard.h"
#include "sim/decisions.h"
#include "sim/faults/injector.h"
#include "sim/history/recorded_history.h"
#include "sim/oracles/ailment.h"
#include "sim/oracles/judge.h"
#include "sim/sim_disk.h"
#include "sim/sim_network.h"
#include "sim/workload/client.h"

namespace paxosstore::sim {

// Everything that was decided in a run, for shrinking.
struct Tape {
  FaultPlan plan;
  Duration fault_time, calm_time;             // The event budget may have shortened these phases.
  std::vector<ScriptedOperation> operations;  // in the order of their starts
  std::vector<Restriction> made;              // by purpose: the choices whose result was not calm
};

struct RunReport {
  std::string scenario;
  uint64_t seed = 0;
  std::optional<Failure> failure;  // nothing: the run passed
  std::optional<Failure> excused;  // a failure that the scenario allows
  uint64_t trace_hash = 0;
  uint64_t events = 0;
  Instant ended_at;  // virtual time
  uint32_t nodes = 0;
  uint64_t starts = 0;         // of all nodes and shards
  uint64_t refusals = 0;       // starts that failed because of a disk
  uint32_t damaged_nodes = 0;  // at the end
  uint64_t entries_chosen = 0;
  uint64_t probed_images = 0;  // of disks after possible power cuts
  LatenciesByAilment latencies;
  ClientCounters clients;
  FaultCounts faults{};
  LinkCounters network;
  DiskCounters disks;
  ShardStats shards;
  BuggifyCounts buggify{};    // how often each point fired
  SometimesCounts sometimes;  // rare branches that were passed; all 0 unless SometimesAreCounted()
  // Says for each event of the scenario that has a `when` whether it fired. The key describes the
  // event. A run that ended early lists only the events that fired.
  std::map<std::string, bool> conditions;
  std::optional<Tape> tape;  // if requested
  // What the clients saw, also in a failed run, up to its end; if requested.
  std::optional<RecordedHistory> history;
  std::string trace_log;  // if requested: see DeterminismHash::StartRecording
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_RUN_REPORT_H_
