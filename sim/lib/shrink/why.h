// Explains a failure by experiment. It runs the case many times, each time with one fault,
// operation or random choice changed, or with all choices after some moment drawn again. Then it
// compares the decisions of the runs that fail with those of the runs that pass.
//
// Most choices are keyed by their time, so a change that moves later events also redraws their
// choices. The results are therefore clearest for a shrunk case, which has few choices left.
#ifndef PAXOSSTORE_SIM_LIB_SHRINK_WHY_H_
#define PAXOSSTORE_SIM_LIB_SHRINK_WHY_H_

#include <paxsim/case.h>

#include <cstdint>
#include <functional>

namespace paxsim {

struct WhyOptions {
  uint32_t redraws = 12;  // the number of runs for each moment; a single choice gets half as many
  // If set, this is called with the number of runs before each further one. Returning false ends
  // the search.
  std::function<bool(uint32_t runs)> progress;
};

// Returns the same result for the same case. REQUIRES: the case fails with `failing.failure`.
WhyResult Why(const FailureCase& failing, const WhyOptions& options = {});

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SHRINK_WHY_H_
