#include "sim/store/model/history/few_unanswered.h"

#include <paxsim/search.h>

#include <algorithm>

#include "sim/store/model/history/sequential.h"
#include "sim/store/model/history/state_table.h"

namespace paxosstore::sim {
namespace {

bool MayTakeEffect(const Operation& operation) {
  return operation.fate == Fate::kUnknown && MayWrite(operation);
}

class Guess {
 public:
  Guess(const std::vector<Operation>& operations, uint64_t budget)
      : operations_(operations), budget_(budget) {
    for (const Operation& operation : operations) used_.push_back(operation.fate == Fate::kOk);
  }

  bool Prove() {
    uint64_t explained = Explained();
    while (explained > 0 && explained != Operation::kNever) {
      const uint64_t further = UseOneMore(explained);
      // No single write helps, so several are needed together. Extra writes only slow the search.
      if (further == 0 && !UseLatest(explained)) return false;
      explained = std::max(explained, further);
    }
    return explained > 0;
  }

 private:
  // Returns the end of the first answer that no order explains, kNever if all answers are
  // explained, or 0 if the search is undecided.
  uint64_t Explained() {
    budget_ -= std::min<uint64_t>(budget_, operations_.size());
    if (budget_ == 0) return 0;
    std::vector<Operation> used;
    for (size_t i = 0; i < operations_.size(); ++i) {
      if (used_[i]) used.push_back(operations_[i]);
    }
    StateTable table(used);
    const SearchResult result = SearchLinearization(table, budget_);
    budget_ -= result.spent;
    if (result.verdict == Verdict::kUndecided) return 0;
    return result.verdict == Verdict::kLinearizable ? Operation::kNever : used[result.culprit].end;
  }

  // Adds the latest write that explains more than the answers up to `explained`. Returns the new
  // result of Explained(), or 0 if no write helps.
  uint64_t UseOneMore(uint64_t explained) {
    for (size_t i = operations_.size(); i-- > 0;) {
      if (used_[i] || operations_[i].start > explained || !MayTakeEffect(operations_[i])) continue;
      used_[i] = true;
      if (const uint64_t further = Explained(); further > explained) return further;
      used_[i] = false;
    }
    return 0;
  }

  // Adds the latest unused write that started by `explained`. Returns false if there is none.
  bool UseLatest(uint64_t explained) {
    for (size_t i = operations_.size(); i-- > 0;) {
      if (used_[i] || operations_[i].start > explained || !MayTakeEffect(operations_[i])) continue;
      return used_[i] = true;
    }
    return false;
  }

  const std::vector<Operation>& operations_;
  uint64_t budget_;
  std::vector<bool> used_;  // whether each operation is included in the search
};

}  // namespace

bool ProvenWithFewUnanswered(const std::vector<Operation>& operations, uint64_t budget) {
  if (std::none_of(operations.begin(), operations.end(), MayTakeEffect)) return false;
  return Guess(operations, budget).Prove();
}

}  // namespace paxosstore::sim
