// Makes a simulated run decide a RapidCheck property.
#ifndef PAXOSSTORE_SIM_LIB_PROPERTIES_CHECK_RUN_H_
#define PAXOSSTORE_SIM_LIB_PROPERTIES_CHECK_RUN_H_

#include <cstdint>

#include "absl/functional/function_ref.h"
#include "sim/lib/properties/generators.h"
#include "sim/lib/test/test_case.h"

namespace paxsim {

// Runs `body` once with this seed and these faults, in a forked process (Options::fork). If the run
// fails, fails the current property with the failure and the story of the run. A failed RC_ASSERT
// or GoogleTest assertion in `body` fails the run. Generate all inputs before the call: using a
// generator in `body` is an error.
//
// `faults` replaces the random faults of Sim::Faults. The first phase lasts for 10 s, or until the
// last fault ends if that is later, unless `body` sets its length with Sim::Faults.
void CheckRun(uint64_t seed, const FaultPlan& faults, const SimBody& body,
              const Options& options = {});

// Calls `code`, and turns a failed RC_ASSERT in it into a failure of the run. RapidCheck's
// assertions throw, so code on a fiber needs this. Scripts and ClientCommands already use it.
void CatchAssertions(Sim& sim, absl::FunctionRef<void()> code);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_PROPERTIES_CHECK_RUN_H_
