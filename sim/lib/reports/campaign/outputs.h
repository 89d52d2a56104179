// The files that a campaign, or a merge of several shards, writes beside the results.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_OUTPUTS_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_OUTPUTS_H_

#include <string>

#include "absl/status/status.h"
#include "sim/lib/reports/campaign/campaign_report.h"
#include "sim/lib/reports/campaign/text.h"

namespace paxsim {

// Returns the paths of the output files in `folder`. They are all empty if `folder` is empty.
reports::CampaignFiles FilesIn(const std::string& folder);

// Replaces each file atomically: a reader sees either the old or the new one.
[[nodiscard]] absl::Status WriteOutputs(const reports::CampaignReport& report,
                                        const std::string& folder);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_OUTPUTS_H_
