// Keeps shrinking from faking the violation of a promise that a user has stated
// (paxsim/judge.h). A correct system also misses an expected answer if the write
// before it is removed, and a latency bound if a crashed node never restarts.
#ifndef PAXOSSTORE_SIM_LIB_SHRINK_PREMISES_H_
#define PAXOSSTORE_SIM_LIB_SHRINK_PREMISES_H_

#include "sim/lib/shrink/failure_case.h"

namespace paxsim {

// Returns false if `candidate`, a smaller version of `failing`, lacks something that the violated
// promise relies on: the end of a fault that remains, the load of a latency bound, or the faults
// because of which a request was expected to fail. Returns true for the built-in oracles.
bool KeepsPremises(const FailureCase& failing, const FailureCase& candidate);

// Returns true if both failures are of the same oracle and, if a user has stated it, of the same
// promise. For an expected answer, the outcome and the writes before it must be equal too.
bool IsSameViolation(const Failure& a, const Failure& b);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SHRINK_PREMISES_H_
