// Puts the bounds of sim/lib/campaign/statistics.h into words.
#ifndef PAXOSSTORE_REPORTS_CAMPAIGN_CONFIDENCE_H_
#define PAXOSSTORE_REPORTS_CAMPAIGN_CONFIDENCE_H_

#include <string>

#include "sim/lib/campaign/statistics.h"

namespace paxosstore::reports {

using sim::ChanceOfAtMost;
using sim::ShareBelow;
using sim::ShareBetween;
using sim::ShareBounds;

// "one in 334", "14 %": rounded so that it is not less than the share. REQUIRES: share > 0.
std::string OneIn(double share);
// "between one in 25,720 and one in 19,787", "between 37 % and 76 %".
std::string InWords(const ShareBounds& bounds);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_CAMPAIGN_CONFIDENCE_H_
