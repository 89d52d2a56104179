// Runs one seed of one scenario with real processes.
//
// The fault plan and the clients' requests are the same as in the simulator. But time is real and
// nothing controls the order of concurrent events, so two runs of one seed differ.
#ifndef PAXOSSTORE_SIM_STORE_REAL_RUN_H_
#define PAXOSSTORE_SIM_STORE_REAL_RUN_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/real/cluster.h"
#include "sim/store/real/figures.h"
#include "sim/store/real/vitals.h"
#include "sim/store/real/waits.h"
#include "sim/store/run/run_report.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim::real {

struct RealOptions {
  std::string binary;  // the path of the server binary that the nodes run
  // If not empty, the system to run instead of PaxosStore: "etcd", or the command line of a RESP
  // server (PlanOtherSystem in node_plan.h).
  std::string system;
  // If not empty, the path of a binary that replaces `binary` at every second start of a node.
  std::string other_binary;
  // The path of the LD_PRELOAD library that injects clock and disk faults (machine_faults.h).
  std::string preloaded;
  std::string folder;  // an existing directory for the nodes' files
  // If true, the nodes share the host's network instead of getting network namespaces, so no link
  // faults are injected.
  bool one_machine = false;
  // The maximum number of search states that the linearizability checker tries for each key.
  uint64_t budget = 2'000'000;
};

struct RealReport {
  // The outcome and counters of the run, in the same form as for a simulated run. Fields that only
  // the simulator can know are 0.
  sim::RunReport run;
  std::vector<std::string> undecided;  // the keys whose linearizability could not be decided
  // The time from the end of all faults until every node answered; nullopt if a node never did.
  std::optional<Duration> serves_again;
  uint64_t reads_back = 0;
  std::vector<WaitRow> waits;
  std::vector<Vitals> vitals;  // the peak memory and open files of each node
  std::vector<LogLines> logs;
  std::vector<Cluster::Ends> ends;  // for each node, the exits of its process that no fault caused
  // The performance statistics of this run, and of the same seed in the simulator. Both are nullopt
  // if the nodes' counters could not be read, as with another system.
  std::optional<Figures> figures, simulated;
};

// Runs `scenario` with real processes and checks the result. The scenario's random settings must
// already be drawn (sim::DrawSwarm). Prints the differences from the simulator, and the progress.
// Returns an error if the run could not start or was interrupted. REQUIRES: this process has only
// one thread.
absl::StatusOr<RealReport> RunForReal(const sim::Scenario& scenario, uint64_t seed,
                                      const RealOptions& options);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_RUN_H_
