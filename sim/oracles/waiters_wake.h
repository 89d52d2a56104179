// Oracle "waiters wake": a blocked request does not sleep beside an element. Without faults, its
// node looks at the object again within a bound after each write. A node that is cut off refuses
// its waiters, and a move of their key does not. sim/workload/cancelled_wait.cc checks the
// preconditions and the last two promises.
#ifndef PAXOSSTORE_SIM_ORACLES_WAITERS_WAKE_H_
#define PAXOSSTORE_SIM_ORACLES_WAITERS_WAKE_H_

#include <vector>

#include "core/base/ids.h"
#include "core/runtime/time.h"
#include "sim/history/history.h"

namespace paxosstore::sim {

inline constexpr char kWaitersWakeName[] = "waiters wake";

// A blocking request without an id that its node has answered.
struct EndedWait {
  Instant arrived_at, answered_at;
  // The entry in which it took an element, or else the last one at which it looked; 0: none.
  EntryId version;
  bool took = false;
};

// Returns a write to which the waiter has not reacted within `bound`, or null. `operations` is the
// history of its object so far.
const Operation* FindOverslept(const std::vector<Operation>& operations, const EndedWait& wait,
                               Duration bound);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_WAITERS_WAKE_H_
