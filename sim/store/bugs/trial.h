// A trial is one run of a campaign with some planted bugs switched on. Each trial has a process of
// its own, because a bug may crash it, make it loop for ever, or corrupt its memory.
#ifndef PAXOSSTORE_SIM_STORE_BUGS_TRIAL_H_
#define PAXOSSTORE_SIM_STORE_BUGS_TRIAL_H_

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/planted_bug.h"
#include "sim/campaign/campaign.h"

namespace paxosstore::paxsim {

struct Trial {
  uint64_t seed = 0;
  std::vector<PlantedBug> bugs;
  // The limit is processor time, so that the load of the machine does not change the result.
  std::chrono::microseconds cpu_limit{0};
  // Whether the run is repeated in another program, as with --rerun. REQUIRES: exactly one bug.
  bool rerun = false;
};

struct TrialResult {
  // The oracle that failed, kProcessDied, or kRunHung if the limit was exceeded. It is empty if the
  // run passed.
  std::string oracle;
  uint64_t trace_hash = 0;
  std::chrono::microseconds cpu{0};
  std::vector<PlantedBug> reached;  // The bugs whose lines the run has executed.

  bool failed() const { return !oracle.empty(); }
};

// Runs the scenario that `plan` assigns to the seed. REQUIRES: sim::PlantedBugsAreCompiledIn(), and
// the plan has no canaries.
TrialResult RunTrial(const CampaignPlan& plan, const Trial& trial);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_STORE_BUGS_TRIAL_H_
