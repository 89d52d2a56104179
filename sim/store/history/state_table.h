// The states of one object that a search has met, each with a small number, and the steps between
// them. Each step is computed once. One number stands for all states that the reference model
// considers possible at that point, which makes each step deterministic.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_STATE_TABLE_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_STATE_TABLE_H_

#include <cstdint>
#include <map>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "sim/check/steps.h"
#include "sim/store/history/history.h"
#include "sim/store/reference/reference.h"

namespace paxosstore::sim {

class StateTable : public Steps {
 public:
  // `operations` must outlive the table. The first state is that of an object that was never
  // written. The table is full when its states take about `bytes_max`, and are far more than one
  // order of the operations needs.
  explicit StateTable(const std::vector<Operation>& operations, uint64_t bytes_max = 512 << 20);

  uint32_t operations() const override { return static_cast<uint32_t>(operations_.size()); }
  Span SpanOf(uint32_t operation) const override;
  StepTraits TraitsOf(uint32_t operation) const override { return traits_[operation]; }
  StateId After(StateId from, uint32_t operation) override;
  bool IsFull() const override;

  const reference::Possibilities& StateOf(StateId state) const { return *states_[state]; }

 private:
  StateId Intern(reference::Possibilities state);
  void FindTraits();

  const std::vector<Operation>& operations_;
  const uint64_t bytes_max_;
  uint64_t bytes_ = 0;
  std::vector<StepTraits> traits_;  // by operation
  bool undecidable_ = false;        // a step had more outcomes than the model can list
  std::map<reference::Possibilities, StateId> ids_;
  std::vector<const reference::Possibilities*> states_;  // the keys of `ids_`, by number
  absl::flat_hash_map<uint64_t, StateId> after_;         // by (state, operation)
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_STATE_TABLE_H_
