// The store's catalogues of buggify points and of rare branches.
#ifndef PAXOSSTORE_SIM_STORE_RUN_CODE_POINTS_H_
#define PAXOSSTORE_SIM_STORE_RUN_CODE_POINTS_H_

#include <paxsim/buggify.h>

#include <span>

#include "sim/store/library.h"

namespace paxosstore::sim {

// Returns the places where the store may make a rare but legal choice (core/base/buggify.def).
std::span<const PointInfo> BuggifyPoints();
// Returns the code locations that some run of a campaign should reach (core/base/sometimes.def),
// followed by the crossings of the thresholds (thresholds.def).
std::span<const PointInfo> SometimesPoints();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_CODE_POINTS_H_
