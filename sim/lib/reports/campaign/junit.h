// A campaign as a JUnit file, for the test reports of GitHub, GitLab, Jenkins and others.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_JUNIT_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_JUNIT_H_

#include <string>

#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim::reports {

// One suite in the form that all readers support. It has a test case for each scenario, skipped if
// the scenario had no run. Then come "all runs are there", and if it applies "all shards are
// there", "canaries are found", "every rare branch is reached". A case has at most one failure. It
// lists each signature with its seeds and the command that repeats the first one. Each stored
// failure is a case too. A tolerated signature is a skipped case, and does not fail its scenario.
std::string JUnitXml(const CampaignReport& report);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_JUNIT_H_
