#include "sim/lib/reports/campaign/campaign_report.h"

#include "sim/lib/reports/campaign/verdict.h"

namespace paxsim::reports {

bool CampaignReport::green() const { return TroublesOf(*this).empty(); }

}  // namespace paxsim::reports
