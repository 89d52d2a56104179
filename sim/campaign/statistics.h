// What a number of runs says about all possible runs.
#ifndef PAXOSSTORE_SIM_CAMPAIGN_STATISTICS_H_
#define PAXOSSTORE_SIM_CAMPAIGN_STATISTICS_H_

#include <cstdint>

namespace paxosstore::sim {

// Exact bounds (Clopper and Pearson) for the share of failing runs, if runs are independent.
// REQUIRES: runs > 0.
struct ShareBounds {
  double lower = 0;
  double upper = 1;
};
// The share is between these two with 95 % confidence.
ShareBounds ShareBetween(uint64_t failures, uint64_t runs);
// The share is below this with 95 % confidence. Without failures this is about 3 / runs, the rule
// of three.
double ShareBelow(uint64_t failures, uint64_t runs);

// The probability that at most `found` of `runs` runs find something, if each does so with
// probability `chance`.
double ChanceOfAtMost(uint64_t found, uint64_t runs, double chance);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CAMPAIGN_STATISTICS_H_
