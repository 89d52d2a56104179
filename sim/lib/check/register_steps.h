// Presents the history of a register to the linearizability search. The search's state is the
// register's value.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_REGISTER_STEPS_H_
#define PAXOSSTORE_SIM_LIB_CHECK_REGISTER_STEPS_H_

#include <paxsim/register_history.h>
#include <paxsim/steps.h>

#include <cstdint>
#include <vector>

#include "absl/container/flat_hash_map.h"

namespace paxsim {

class RegisterSteps : public Steps {
 public:
  // Wraps a register's `operations` for the search. The values that appends produce are added to
  // `*values`. Both arguments must outlive this object.
  RegisterSteps(const std::vector<RegisterOperation>& operations, Values* values)
      : operations_(operations), values_(values) {
    NumberKinds();
  }

  uint32_t operations() const override { return static_cast<uint32_t>(operations_.size()); }
  Span SpanOf(uint32_t operation) const override { return operations_[operation].span; }
  StepTraits TraitsOf(uint32_t operation) const override;
  StateId After(StateId from, uint32_t operation) override;

 private:
  void NumberKinds();
  StateId Appended(StateId from, ValueId argument);

  const std::vector<RegisterOperation>& operations_;
  Values* const values_;
  // The StepTraits::kind of each operation. Operations that behave identically share a kind.
  std::vector<uint32_t> kinds_;
  // Caches the state that an append produces, keyed by the previous state and the appended value.
  absl::flat_hash_map<uint64_t, StateId> appended_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_REGISTER_STEPS_H_
