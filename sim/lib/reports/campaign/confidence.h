// Puts the bounds of paxsim/statistics.h into words.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_CONFIDENCE_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_CONFIDENCE_H_

#include <paxsim/statistics.h>

#include <string>

namespace paxsim::reports {

// "one in 334", "14 %": rounded so that it is not less than the share. REQUIRES: share > 0.
std::string OneIn(double share);
// "between one in 25,720 and one in 19,787", "between 37 % and 76 %".
std::string InWords(const ShareBounds& bounds);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_CONFIDENCE_H_
