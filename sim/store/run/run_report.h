// The result of one run.
#ifndef PAXOSSTORE_SIM_STORE_RUN_RUN_REPORT_H_
#define PAXOSSTORE_SIM_STORE_RUN_RUN_REPORT_H_

#include <paxsim/counts.h>
#include <paxsim/decisions.h>
#include <paxsim/run_result.h>
#include <paxsim/sim_disk.h>
#include <paxsim/sim_network.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/replica/context/shard_stats.h"
#include "core/replica/shard.h"
#include "sim/store/clients/workload/client_observer.h"
#include "sim/store/clients/workload/workload_spec.h"
#include "sim/store/library.h"
#include "sim/store/model/history/recorded_history.h"
#include "sim/store/oracles/node_fault.h"
#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim {

// The names, in RunResult::counters, of RunReport::entries_chosen and RunReport::probed_images.
inline constexpr char kEntriesCounter[] = "entries", kProbedImagesCounter[] = "probed_images";

// RunResult::allowed_failure may also be that of an oracle in Scenario::may_fail.
struct RunReport : RunResult {
  std::string scenario;
  uint64_t seed = 0;
  uint32_t nodes = 0;
  uint64_t starts = 0;         // the number of starts, summed over all nodes and shards
  uint64_t refusals = 0;       // how often a node refused to start because of its disk
  uint32_t damaged_nodes = 0;  // the number of nodes with a damaged disk at the end of the run
  uint64_t entries_chosen = 0;
  // The number of disk states, each as a power cut could have left it, on which recovery was
  // checked.
  uint64_t probed_images = 0;
  ClientCounters clients;
  Counts fault_events;  // like RunResult::faults, but with the events that end a fault
  LinkCounters network;
  DiskCounters disks;
  ShardStats shards;
  // How often each buggify point made its rare but legal choice.
  Counts buggify;
  // The faults of the run, and the actual lengths of its phases.
  paxsim::Plan plan;
  // The clients' operations in the order of their starts, if RunSettings::choices is true.
  std::vector<ScriptedOperation> operations;
  // The operations as the clients saw them, even in a failed run. Set if RunOptions::history is
  // true.
  std::optional<RecordedHistory> history;
  // How often each procedure and each mistake of the operator ran to its end. Empty unless the run
  // is at Level::kNodes.
  Counts completed;
};

// Sets RunResult::faults and RunResult::counters from the store's own fields.
void DeriveCounts(RunReport* report);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_RUN_REPORT_H_
