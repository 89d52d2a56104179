// The page of a campaign.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_PAGE_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_PAGE_H_

#include <string>

#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim::reports {

// One document that loads and runs nothing: the verdict and its value, failures by signature,
// scenarios (failing ones first), faults, coverage, rare branches, canaries, and how to repeat the
// campaign. It links to stored failures and traces by paths relative to the page.
std::string CampaignPage(const CampaignReport& report);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_PAGE_H_
