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
#include "sim/run/run_report.h"
#include "sim/run/scenario.h"
#include "sim/store/real/cluster.h"
#include "sim/store/real/figures.h"
#include "sim/store/real/vitals.h"
#include "sim/store/real/waits.h"

namespace paxosstore::paxsim::real {

struct RealOptions {
  std::string binary;           // the nodes' binary
  std::string system;           // if not empty, another system to run (node_plan.h)
  std::string other_binary;     // if not empty, used for every second start of a node
  std::string preloaded;        // the library of machine_faults.h
  std::string folder;           // an existing directory for the nodes' files
  bool one_machine = false;     // do not even try to separate the nodes
  uint64_t budget = 2'000'000;  // the checker's search budget for each key
};

struct RealReport {
  // The same report as for a simulated run. Fields that only the simulator can know are 0.
  sim::RunReport run;
  std::vector<std::string> undecided;  // keys on which the checker gave up
  // The time from the end of all faults until every node answered; nullopt if a node never did.
  std::optional<Duration> serves_again;
  uint64_t reads_back = 0;
  std::vector<WaitRow> waits;
  std::vector<Vitals> vitals;  // by node
  std::vector<LogLines> logs;
  std::vector<Cluster::Ends> ends;  // unplanned process exits, by node
  // The figures of this run and of the same seed in the simulator; nullopt if another system ran.
  std::optional<Figures> figures, simulated;
};

// Runs `scenario`, which must already be drawn (sim::DrawSwarm). Prints the differences from the
// simulator, and the progress. Returns an error if the run could not start or was interrupted.
// REQUIRES: this process has only one thread.
absl::StatusOr<RealReport> RunForReal(const sim::Scenario& scenario, uint64_t seed,
                                      const RealOptions& options);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_RUN_H_
