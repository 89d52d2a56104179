// The second layer of the linearizability check: a history that is much faster to search.
//
// A write without an answer whose request had no name may have taken effect at any time, or never.
// Only a search finds its place. But the search also tries all orders of what was under way at
// once, although the versions tell this order. Here each operation keeps only the part of its span
// in which its version was the current one. No span grows, so every order that explains the
// narrowed history also explains the whole one. If there is none, this proves nothing.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_NARROWED_HISTORY_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_NARROWED_HISTORY_H_

#include <optional>
#include <vector>

#include "sim/store/history/history.h"

namespace paxosstore::sim {

// Returns nullopt if the versions contradict real time, or if there are fewer than two. The result
// is only suitable for a search: the events have new numbers, and an unanswered operation that the
// log names has an end.
std::optional<std::vector<Operation>> NarrowByVersions(const std::vector<Operation>& operations);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_NARROWED_HISTORY_H_
