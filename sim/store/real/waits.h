// How long clients waited for an answer, grouped by the fault that was active. A wait that overlaps
// several faults cannot be attributed to one of them, so such waits have their own row.
#ifndef PAXOSSTORE_SIM_STORE_REAL_WAITS_H_
#define PAXOSSTORE_SIM_STORE_REAL_WAITS_H_

#include <paxsim/fault.h>
#include <paxsim/run_record.h>

#include <cstdint>
#include <vector>

#include "sim/store/library.h"

namespace paxosstore::sim::real {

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

using sim::WaitRow;

// A period in which a client waited for an answer.
struct Wait {
  Instant from;
  Instant to;
  NodeId node;  // the first node that the client asked
};

// Returns the clients' longest waits for an answer, grouped by the fault that overlapped them: one
// row for no fault, one for each kind in `faults`, and one for several faults at once, if any.
std::vector<WaitRow> LongestWaits(const std::vector<AppliedFault>& faults,
                                  const std::vector<Wait>& waits);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_WAITS_H_
