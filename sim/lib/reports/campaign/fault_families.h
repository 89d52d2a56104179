// Kinds of faults grouped by what they affect; tables use this order.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_FAULT_FAMILIES_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_FAULT_FAMILIES_H_

#include <string>
#include <string_view>
#include <vector>

#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim::reports {

struct FaultFamily {
  std::string_view name;  // "Process"
  std::vector<std::string> kinds;
};

// The report's kinds of faults, each once, in the order of the catalogue within a family. No family
// is empty.
std::vector<FaultFamily> FaultFamilies(const CampaignReport& report);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_FAULT_FAMILIES_H_
