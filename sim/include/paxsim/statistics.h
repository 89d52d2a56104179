// Confidence bounds on the failure rate of all possible runs, estimated from the runs of a
// campaign.
#ifndef PAXSIM_STATISTICS_H_
#define PAXSIM_STATISTICS_H_

#include <cstdint>

namespace paxsim {

// An exact (Clopper-Pearson) confidence interval for the fraction of runs that fail, assuming
// independent runs. The functions below require runs > 0.
struct ShareBounds {
  double lower = 0;
  double upper = 1;
};
// Returns the 95 % confidence interval for the failure rate, given `failures` in `runs` runs.
ShareBounds ShareBetween(uint64_t failures, uint64_t runs);
// Returns an upper bound on the failure rate with 95 % confidence, given `failures` in `runs` runs.
// Without failures this is about 3 / runs, the rule of three.
double ShareBelow(uint64_t failures, uint64_t runs);

// The probability that at most `found` of `runs` runs find something, if each does so with
// probability `chance`.
double ChanceOfAtMost(uint64_t found, uint64_t runs, double chance);

}  // namespace paxsim

#endif  // PAXSIM_STATISTICS_H_
