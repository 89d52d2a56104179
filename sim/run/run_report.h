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
#include "sim/disk/sim_disk.h"
#include "sim/faults/injector.h"
#include "sim/kernel/decisions.h"
#include "sim/network/sim_network.h"
#include "sim/store/history/recorded_history.h"
#include "sim/store/oracles/judge.h"
#include "sim/store/oracles/node_fault.h"
#include "sim/store/workload/client.h"

namespace paxosstore::sim {

// Everything that was decided in a run, for shrinking.
struct Tape {
  FaultPlan plan;
  Duration fault_time, calm_time;  // The event budget may have shortened these phases.
  // the clients' operations, in the order of their starts
  std::vector<ScriptedOperation> operations;
  // For each purpose, the random choices that had another result than the calm one.
  std::vector<Restriction> made;
};

struct RunReport {
  std::string scenario;
  uint64_t seed = 0;
  std::optional<Failure> failure;          // nullopt if the run passed
  std::optional<Failure> allowed_failure;  // a failure that the scenario allows
  uint64_t trace_hash = 0;
  uint64_t events = 0;
  Instant ended_at;  // virtual time
  uint32_t nodes = 0;
  uint64_t starts = 0;         // the number of starts, summed over all nodes and shards
  uint64_t refusals = 0;       // starts that failed because of a disk
  uint32_t damaged_nodes = 0;  // the number of damaged nodes at the end of the run
  uint64_t entries_chosen = 0;
  uint64_t probed_images = 0;  // disk images that were probed for possible power cuts
  LatenciesByFault latencies;
  ClientCounters clients;
  FaultCounts faults{};
  LinkCounters network;
  DiskCounters disks;
  ShardStats shards;
  BuggifyCounts buggify{};  // how often each point fired
  // How often each rare branch was reached. All counts are 0 unless SometimesAreCounted().
  SometimesCounts sometimes;
  // Says for each event of the scenario that has a `when` whether it fired. The key describes the
  // event. A run that ended early lists only the events that fired.
  std::map<std::string, bool> conditions;
  std::optional<Tape> tape;  // set if RunOptions::tape is true
  // The operations as the clients saw them, even in a failed run. Set if RunOptions::history is
  // true.
  std::optional<RecordedHistory> history;
  std::string trace_log;  // Set if RunOptions::record is true. See DeterminismHash::StartRecording.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_RUN_REPORT_H_
