// Oracle "waiters wake": a blocked request does not keep waiting while an element is available.
// Its node reads the object again within a bound after each write, or after the faults have ended
// that kept it from a majority. A node that is cut off refuses its waiters, but a move of their key
// does not make it refuse them. sim/store/clients/workload/cancelled_wait.cc checks the
// preconditions and the last two promises.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_WAITERS_WAKE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_WAITERS_WAKE_H_

#include <vector>

#include "core/base/ids.h"
#include "core/runtime/time.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kWaitersWakeName, "waiters wake",
               "A blocked request reacts soon to a write, and stays when its key moves. A node "
               "that is cut off refuses it.");

// A blocking request, such as BLPOP, that has no request id and that its node has answered.
struct EndedWait {
  Instant arrived_at, answered_at;
  // The log entry in which the request popped an element, or else the last entry that it read. It
  // is 0 if there is neither.
  EntryId version;
  bool took = false;
};

// Returns a write to which the blocking request `wait` has not reacted within `bound`, or null if
// there is none. `operations` is the history of the request's object so far.
const Operation* FindOverslept(const std::vector<Operation>& operations, const EndedWait& wait,
                               Duration bound);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_WAITERS_WAKE_H_
