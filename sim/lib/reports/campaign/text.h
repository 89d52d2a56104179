// A campaign on a terminal: the table of its scenarios, and the lines below it.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_TEXT_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_TEXT_H_

#include <string>

#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim::reports {

// The files of the report; empty paths: not written.
struct CampaignFiles {
  std::string folder = {};  // paths of stored failures are relative to this
  std::string page = {};
  std::string junit = {};
  std::string json = {};
};

// The table at the end of a campaign: a line for each scenario, the sums, and the speed.
std::string CampaignTable(const CampaignReport& report);

// Failures by signature with their replay commands, canaries, branches that were never reached, the
// verdict, and the files. If there is a page, shows only the first of each. Never more than a few
// dozen lines.
std::string CampaignText(const CampaignReport& report, const CampaignFiles& files);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_TEXT_H_
