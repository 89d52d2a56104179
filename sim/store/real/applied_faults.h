// The faults that really happened, with their times.
#ifndef PAXOSSTORE_SIM_STORE_REAL_APPLIED_FAULTS_H_
#define PAXOSSTORE_SIM_STORE_REAL_APPLIED_FAULTS_H_

#include <cstdint>
#include <vector>

#include "sim/faults/fault.h"

namespace paxosstore::paxsim::real {

struct AppliedFault {
  sim::FaultKind kind;
  uint32_t nodes;  // the affected nodes; bit i is node i+1
  Instant begin;
  Instant end;
};

// Returns the faults of a plan that was executed until `end`, without the steps that only end other
// faults. A fault ends when the plan ends it; a fault that only kills a process ends with the next
// start of that process.
std::vector<AppliedFault> AppliedFaultsOf(const sim::FaultPlan& done, uint32_t nodes, Instant end);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_APPLIED_FAULTS_H_
