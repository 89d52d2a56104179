// The faults that were injected during a run with real nodes, with the times at which they began
// and ended.
#ifndef PAXOSSTORE_SIM_STORE_REAL_APPLIED_FAULTS_H_
#define PAXOSSTORE_SIM_STORE_REAL_APPLIED_FAULTS_H_

#include <cstdint>
#include <vector>

#include "sim/lib/faults/fault.h"

namespace paxosstore::paxsim::real {

struct AppliedFault {
  sim::FaultKind kind;
  uint32_t nodes;  // the affected nodes; bit i is node i+1
  Instant begin;
  Instant end;
};

// Returns each fault of the executed plan `done` with its duration. A fault lasts until the later
// step that ends it, such as the restart after a kill, or else until `end`. Steps that only end
// other faults are omitted. `nodes` is the size of the cluster.
std::vector<AppliedFault> AppliedFaultsOf(const sim::FaultPlan& done, uint32_t nodes, Instant end);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_APPLIED_FAULTS_H_
