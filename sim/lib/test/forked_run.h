// Runs a test in a child process. The child starts with the global variables of its parent, and
// takes the memory and the state that the run leaves behind with it.
#ifndef PAXOSSTORE_SIM_LIB_TEST_FORKED_RUN_H_
#define PAXOSSTORE_SIM_LIB_TEST_FORKED_RUN_H_

#include <paxsim/test_case.h>

#include "absl/functional/function_ref.h"

namespace paxsim {

// Calls `run` in a forked process and returns its outcome. The child gets SIGALRM after `limit` of
// real time. If it ends without an outcome, the result is a failure of the oracle kProcessDied.
TestOutcome RunForked(absl::FunctionRef<TestOutcome()> run, Duration limit);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_TEST_FORKED_RUN_H_
