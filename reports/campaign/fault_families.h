// Kinds of faults grouped by what they affect; tables use this order.
#ifndef PAXOSSTORE_REPORTS_CAMPAIGN_FAULT_FAMILIES_H_
#define PAXOSSTORE_REPORTS_CAMPAIGN_FAULT_FAMILIES_H_

#include <string>
#include <string_view>
#include <vector>

#include "reports/campaign/campaign_report.h"

namespace paxosstore::reports {

struct FaultFamily {
  std::string_view name;  // "Process"
  std::vector<std::string> kinds;
};

// The report's kinds of faults, each once, in the order of the catalogue within a family. No family
// is empty.
std::vector<FaultFamily> FaultFamilies(const CampaignReport& report);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_CAMPAIGN_FAULT_FAMILIES_H_
