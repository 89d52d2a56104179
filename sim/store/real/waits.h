// How long clients waited for an answer, grouped by the fault that was active. A wait that overlaps
// several faults cannot be attributed to one of them, so such waits have their own row.
#ifndef PAXOSSTORE_SIM_STORE_REAL_WAITS_H_
#define PAXOSSTORE_SIM_STORE_REAL_WAITS_H_

#include <vector>

#include "sim/lib/campaign/wait_row.h"
#include "sim/store/real/applied_faults.h"

namespace paxosstore::paxsim::real {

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

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_WAITS_H_
