// Checks whether the history of one object is linearizable. It tries these layers in turn: the
// order that the log suggests (witness.h), a search constrained by versions (narrowed_history.h), a
// search with few of the unanswered writes (few_unanswered.h), and a search of the whole history.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_LINEARIZABILITY_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_LINEARIZABILITY_H_

#include <paxsim/evidence.h>
#include <paxsim/search.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

struct CheckOptions {
  // If true, a history that the log's order has proven linearizable is also searched, as a
  // cross-check of the checker, unless it has more than `always_search_unanswered_max` unanswered
  // writes.
  bool always_search = false;
  uint32_t always_search_unanswered_max = 8;
  uint64_t search_budget = 2'000'000;
  // If false, the checker ignores the versions in answers and the order of the log, and decides by
  // search alone.
  bool use_versions = true;
};

struct HistoryVerdict {
  Verdict verdict = Verdict::kUndecided;
  // The part of the checker that reached the verdict: "versions" (witness.h, narrowed_history.h),
  // "search", or "nobody" if the reference model does not know one of the commands.
  std::string_view layer;
  std::string why;  // a human-readable explanation; empty if linearizable
};

// Decides whether a history is linearizable. `operations` are those of one object, sorted by start.
HistoryVerdict DecideHistory(const std::vector<Operation>& operations, const CheckOptions& options);

// Searches for a linearization of `operations` without using versions or the log. `budget` limits
// the work (search.h).
SearchResult SearchHistory(const std::vector<Operation>& operations, uint64_t budget);

// Returns a few operations that show why a history is not linearizable. `operations` are those of
// one object, sorted by start. The result is empty if they are linearizable, or if the search
// `budget` (search.h) runs out.
Evidence FindEvidence(const std::vector<Operation>& operations, uint64_t budget);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_LINEARIZABILITY_H_
