// The second layer of the linearizability check: a history that is much faster to search.
//
// An unanswered write without a request id may have taken effect at any time, or never, so only a
// search can place it. But the search also tries all orders of concurrent operations, although
// their versions already give the order. So this layer shrinks the time span of each operation to
// the part in which its version was current. No span grows, so every order that explains the
// narrowed history also explains the original. If no order does, nothing is proven.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_NARROWED_HISTORY_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_NARROWED_HISTORY_H_

#include <optional>
#include <vector>

#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

// Returns a copy of `operations` in which the time span of each one is shrunk to the period in
// which its version was current. Returns nullopt if the versions contradict real time, or if there
// are fewer than two. The result is only suitable for a search: its events are renumbered, and
// unanswered operations that appear in the log get an end.
std::optional<std::vector<Operation>> NarrowByVersions(const std::vector<Operation>& operations);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_NARROWED_HISTORY_H_
