// Replays stored failures before the seeds of a campaign, so that an old bug shows at once.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_STORED_RUNS_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_STORED_RUNS_H_

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/lib/commands/campaign/flags.h"
#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim {

// Replays this shard's part of the files of --stored, and of the files in the --known directory
// that belong to the scenarios of `plan`. Returns an error if a file cannot be read or parsed.
absl::StatusOr<std::vector<reports::StoredRun>> ReplayStoredFailures(const CampaignFlags& flags,
                                                                     const CommandContext& program,
                                                                     const CampaignPlan& plan);

// Writes `runs` to the output directory `folder` for `merge`. Also copies the files that still fail
// there, so that a campaign with `--known folder` replays them again.
absl::Status WriteStoredRuns(const std::vector<reports::StoredRun>& runs,
                             const std::string& folder);
// Returns what WriteStoredRuns has written to `folder`, which may be nothing.
absl::StatusOr<std::vector<reports::StoredRun>> ReadStoredRuns(const std::string& folder);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_CAMPAIGN_STORED_RUNS_H_
