// Stores the first run of each kind of failure that a campaign found, both as a small file that can
// be replayed anywhere and as an HTML page.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_KEPT_FAILURES_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_KEPT_FAILURES_H_

#include <paxsim/campaign.h>

#include <chrono>
#include <string>

#include "sim/lib/commands/commands.h"
#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim {

// Returns the name, without an ending, of the files that keep the failure of `run`.
std::string KeptName(const reports::CampaignReport& report, const RunRecord& run);

struct KeepOptions {
  std::string folder;
  // The total time for shrinking (minimizing) the failures. Failures that are not shrunk by then
  // are stored as they are. 0 disables shrinking.
  std::chrono::seconds shrink_time{60};
  uint32_t jobs = 1;
};

// Writes a replay file and an HTML trace for each of the first twenty kinds of failure in `report`,
// and records the file names there. Skips failures that cannot be replayed, such as a process that
// died or a nondeterministic run. If a file cannot be written, prints the reason to standard error
// and returns false.
[[nodiscard]] bool KeepFailures(const CommandContext& program, const CampaignPlan& plan,
                                const KeepOptions& options, reports::CampaignReport* report);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_KEPT_FAILURES_H_
