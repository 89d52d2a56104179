// Numbers the states of one object that the linearizability search has visited, and caches the
// transitions between them. One number stands for the whole set of states that the reference model
// considers possible at that point, which makes each transition deterministic.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_STATE_TABLE_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_STATE_TABLE_H_

#include <paxsim/steps.h>

#include <cstdint>
#include <map>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "sim/store/library.h"
#include "sim/store/model/history/history.h"
#include "sim/store/model/reference/reference.h"

namespace paxosstore::sim {

class StateTable : public Steps {
 public:
  // Creates the table for `operations`, which must outlive it. The first state is that of an object
  // that was never written. IsFull() becomes true when the states take about `bytes_max` bytes and
  // far outnumber the operations.
  explicit StateTable(const std::vector<Operation>& operations, uint64_t bytes_max = 512 << 20);

  uint32_t operations() const override { return static_cast<uint32_t>(operations_.size()); }
  Span SpanOf(uint32_t operation) const override;
  StepTraits TraitsOf(uint32_t operation) const override { return traits_[operation]; }
  StateId After(StateId from, uint32_t operation) override;
  bool IsFull() const override;
  uint64_t ExtraCost() const override { return cost_; }

  const reference::Possibilities& StateOf(StateId state) const { return *states_[state]; }
  // Returns the replies that would have been legal for the operation `culprit`.
  LegalAnswers LegalAnswersOf(uint32_t culprit);

 private:
  StateId Intern(reference::Possibilities state);
  void FindTraits();

  const std::vector<Operation>& operations_;
  const uint64_t bytes_max_;
  uint64_t bytes_ = 0;
  uint64_t cost_ = 0;
  // For each StateId, what one execution of the model on it costs of the search's budget.
  std::vector<uint64_t> prices_;
  // the properties of each operation that the search uses, by index
  std::vector<StepTraits> traits_;
  // True if some operation had more possible outcomes than the reference model can enumerate.
  bool undecidable_ = false;
  std::map<reference::Possibilities, StateId> ids_;
  // Maps each StateId to its set of states. The pointers point to the keys of `ids_`.
  std::vector<const reference::Possibilities*> states_;
  // Caches the results of After(). The key has the state in its upper half, and the index of the
  // operation in its lower half.
  absl::flat_hash_map<uint64_t, StateId> after_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_STATE_TABLE_H_
