// A trial is one run of a campaign with some planted bugs switched on. Each trial has a process of
// its own, because a bug may crash it, make it loop for ever, or corrupt its memory.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_TRIAL_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_TRIAL_H_

#include <paxsim/campaign.h>

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/planted_bug.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

struct Trial {
  uint64_t seed = 0;
  std::vector<PlantedBug> bugs;
  // The CPU time after which the run counts as hung. CPU time is used so that the load of the
  // machine does not change the result.
  std::chrono::microseconds cpu_limit{0};
  // If true, the run is repeated in another process to check determinism, as with --rerun.
  // REQUIRES: `bugs` has exactly one element.
  bool rerun = false;
};

struct TrialResult {
  // The name of the oracle that failed, kProcessDied after a crash, or kRunHung if the CPU limit
  // was exceeded. It is empty if the run passed.
  std::string oracle;
  uint64_t trace_hash = 0;
  std::chrono::microseconds cpu{0};
  std::vector<PlantedBug> reached;  // The planted bugs, active or not, whose code the run executed.

  bool failed() const { return !oracle.empty(); }
};

// Runs `trial` in a child process, with the scenario that `plan` assigns to its seed. REQUIRES:
// sim::PlantedBugsAreCompiledIn(), and the plan has no self-test runs (canaries).
TrialResult RunTrial(const CampaignPlan& plan, const Trial& trial);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_TRIAL_H_
