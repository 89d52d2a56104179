// Checks whether the history of one object is linearizable: first with the witness, then with the
// search, on the narrowed history, with few of the unanswered writes, and at last on the whole one.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_LINEARIZABILITY_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_LINEARIZABILITY_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/search.h"
#include "sim/store/history/history.h"

namespace paxosstore::sim {

struct CheckOptions {
  // Also search histories that the witness has proven, unless more than this many writes are
  // unanswered. This finds faults that the log and the answers have in common.
  bool always_search = false;
  uint32_t always_search_unanswered_max = 8;
  uint64_t search_budget = 2'000'000;
  // If false, versions and the log's hints are ignored, and the search alone decides.
  bool use_versions = true;
};

struct HistoryVerdict {
  Verdict verdict = Verdict::kUndecided;
  // The layer that decided: "versions" (witness.h, narrowed_history.h), "search", or "nobody" after
  // an unknown command.
  std::string_view layer;
  std::string why;  // a human-readable explanation; empty if linearizable
};

// `operations` are those of one object, in the order of their starts.
HistoryVerdict DecideHistory(const std::vector<Operation>& operations, const CheckOptions& options);

// Like DecideHistory, but returns only the violation, or nullopt if the history is linearizable. An
// undecided history counts as a violation.
std::optional<std::string> FindViolation(const std::vector<Operation>& operations,
                                         const CheckOptions& options);

// Runs only the search, without the other layers.
SearchResult SearchHistory(const std::vector<Operation>& operations, uint64_t budget);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_LINEARIZABILITY_H_
