// Shrinks a failing case as long as the same oracle fails: fewer faults, client operations, random
// choices and nodes, less time, and simpler settings.
//
// Every choice depends only on its occasion (paxsim/decisions.h). So removing one thing
// leaves the rest as it was, and most things can be removed without losing the failure.
#ifndef PAXOSSTORE_SIM_LIB_SHRINK_SHRINK_H_
#define PAXOSSTORE_SIM_LIB_SHRINK_SHRINK_H_

#include <cstdint>
#include <string>

#include "absl/functional/any_invocable.h"
#include "sim/lib/shrink/failure_case.h"

namespace paxsim {

struct ShrinkOptions {
  uint64_t runs_max = 3000;
  // An optional callback, called after each run with the name of the current shrinking step and the
  // smallest failing case so far. Returning false ends the search.
  absl::AnyInvocable<bool(const std::string& step, uint64_t runs, const FailureCase& best)>
      progress;
};

struct ShrinkResult {
  FailureCase smallest;
  uint64_t runs = 0;
  // Whether shrinking ran to completion, so that no single fault and no single operation can be
  // removed. False if it was stopped early.
  bool finished = false;
};

// Searches for a smaller case that fails in the same oracle as `failing`, and returns the smallest
// one found. Among cases of that size it prefers a robust one, and if it finishes, it sets
// FailureCase::robustness. REQUIRES: the case fails (as returned by Capture).
ShrinkResult Shrink(FailureCase failing, ShrinkOptions options = {});

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SHRINK_SHRINK_H_
