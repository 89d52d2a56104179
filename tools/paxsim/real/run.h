// Runs one seed of one scenario with real processes.
//
// The same fault plan, and clients that ask the same questions, as in the simulator. But time is
// real and nobody decides what happens at the same moment, so two runs of one seed differ.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_REAL_RUN_H_
#define PAXOSSTORE_TOOLS_PAXSIM_REAL_RUN_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/run/run_report.h"
#include "sim/run/scenario.h"
#include "tools/paxsim/real/cluster.h"
#include "tools/paxsim/real/figures.h"
#include "tools/paxsim/real/vitals.h"
#include "tools/paxsim/real/waits.h"

namespace paxosstore::paxsim::real {

struct RealOptions {
  std::string binary;           // of the nodes
  std::string system;           // not empty: another one (node_plan.h)
  std::string other_binary;     // of every second start of a node; empty: the same one
  std::string preloaded;        // the library of machine_faults.h
  std::string folder;           // for the nodes' files; it exists
  bool one_machine = false;     // do not even try to separate the nodes
  uint64_t budget = 2'000'000;  // of the checker, for each key
};

struct RealReport {
  // As of a simulated run. What only a simulator knows is 0.
  sim::RunReport run;
  std::vector<std::string> undecided;  // keys on which the checker gave up
  // From the end of all faults until every node answered; nothing if one never did.
  std::optional<Duration> serves_again;
  uint64_t reads_back = 0;
  std::vector<WaitRow> waits;
  std::vector<Vitals> vitals;  // by node
  std::vector<LogLines> logs;
  std::vector<Cluster::Ends> ends;  // of processes, by themselves
  // Of this run, and of the same seed in the simulator. Nothing if another system ran.
  std::optional<Figures> figures, simulated;
};

// `scenario` is drawn (sim::DrawSwarm). Prints what is different here from the simulator, and
// progress. REQUIRES: this process has only one thread. An error: there was no run.
absl::StatusOr<RealReport> RunForReal(const sim::Scenario& scenario, uint64_t seed,
                                      const RealOptions& options);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_TOOLS_PAXSIM_REAL_RUN_H_
