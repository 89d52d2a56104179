// The result of one run.
#ifndef PAXOSSTORE_SIM_STORE_RUN_RUN_REPORT_H_
#define PAXOSSTORE_SIM_STORE_RUN_RUN_REPORT_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/replica/shard.h"
#include "sim/lib/disk/sim_disk.h"
#include "sim/lib/kernel/counts.h"
#include "sim/lib/kernel/decisions.h"
#include "sim/lib/kernel/judge.h"
#include "sim/lib/network/sim_network.h"
#include "sim/lib/run/performance.h"
#include "sim/store/clients/workload/client.h"
#include "sim/store/model/history/recorded_history.h"
#include "sim/store/oracles/node_fault.h"
#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim {

// A record of a run's faults, client operations and random choices, from which a failure is shrunk.
struct Tape {
  FaultPlan plan;
  // The actual lengths of the fault phase and of the fault-free calm phase, which the event budget
  // may have shortened.
  Duration fault_time, calm_time;
  // The clients' operations, in the order in which they started.
  std::vector<ScriptedOperation> operations;
  // For each Purpose, the occasions on which a random choice had an effect, such as losing a frame.
  std::vector<Restriction> made;
};

struct RunReport {
  std::string scenario;
  uint64_t seed = 0;
  // The violation that failed the run; nullopt if it passed.
  std::optional<Failure> failure;
  // The first violation that did not fail the run, because it matches RunOptions::continue_past or
  // because Scenario::may_fail lists its oracle.
  std::optional<Failure> allowed_failure;
  uint64_t trace_hash = 0;
  uint64_t events = 0;
  Instant ended_at;  // the virtual time at which the run ended
  uint32_t nodes = 0;
  uint64_t starts = 0;         // the number of starts, summed over all nodes and shards
  uint64_t refusals = 0;       // how often a node refused to start because of its disk
  uint32_t damaged_nodes = 0;  // the number of nodes with a damaged disk at the end of the run
  uint64_t entries_chosen = 0;
  // The number of disk states, each as a power cut could have left it, on which recovery was
  // checked.
  uint64_t probed_images = 0;
  LatenciesByFault latencies;
  LatencySummary client_latency;
  ClientCounters clients;
  Counts faults;
  LinkCounters network;
  DiskCounters disks;
  ShardStats shards;
  // How often each buggify point made its rare but legal choice.
  Counts buggify;
  // How often the run reached each rare branch (a code location listed in core/base/sometimes.def).
  Counts sometimes;
  // Maps the description of each fixed fault that has a trigger (Fault::when) to whether it was
  // triggered. A run that ended early lists only the triggered faults.
  std::map<std::string, bool> conditions;
  // The run's faults, client operations and random choices, for shrinking. Set only if
  // RunOptions::tape is true.
  std::optional<Tape> tape;
  // The operations as the clients saw them, even in a failed run. Set if RunOptions::history is
  // true.
  std::optional<RecordedHistory> history;
  // A binary log of all events and random draws, for finding where two runs differ. Empty unless
  // RunOptions::record is true.
  std::string trace_log;
  // How often each procedure and each mistake of the operator ran to its end. Empty unless the run
  // is at Level::kNodes.
  Counts completed;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_RUN_REPORT_H_
