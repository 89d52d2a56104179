// What is wrong with a campaign, in words that its page, its JUnit file and the terminal share.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_VERDICT_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_VERDICT_H_

#include <cstdint>
#include <string>
#include <vector>

#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim::reports {

enum class Trouble : uint8_t {
  kFailures,
  kStoredFailures,
  kCanariesNotFound,
  kNeverReached,  // only if it was required
  kNeverFired,    // The `when` of an event fired in no run of its scenario.
  kShardsMissing,
  kRunsMissing,
  kNothingRan,
};

// The most serious first. None: the campaign is green. Each of them makes it red.
std::vector<Trouble> TroublesOf(const CampaignReport& report);

// "passed", "failed", "canaries not found", "rare branches not reached", "events never fired",
// "incomplete".
std::string Headline(const CampaignReport& report);

// Complete sentences, not escaped.
std::string InWords(Trouble trouble, const CampaignReport& report);
std::string InWords(const KnownFailureRow& known);
// For a campaign without any trouble.
std::string PassedInWords(const CampaignReport& report);
// What the campaign was too short to test, in complete sentences. This does not make it red.
std::vector<std::string> CaveatsOf(const CampaignReport& report);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_VERDICT_H_
