#include "sim/lib/reports/campaign/fault_families.h"

#include <utility>

namespace paxsim::reports {

std::vector<FaultFamily> FaultFamilies(const CampaignReport& report) {
  std::vector<FaultFamily> families;
  for (const char* name : kFaultFamilies) {
    FaultFamily family{name, {}};
    for (const Catalogue::Kind& kind : report.fault_kinds) {
      if (kind.family == name) family.kinds.push_back(kind.name);
    }
    if (!family.kinds.empty()) families.push_back(std::move(family));
  }
  return families;
}

}  // namespace paxsim::reports
