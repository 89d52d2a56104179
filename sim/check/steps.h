// A data type as the search sees it: states and operations are numbers.
#ifndef PAXOSSTORE_SIM_CHECK_STEPS_H_
#define PAXOSSTORE_SIM_CHECK_STEPS_H_

#include <cstdint>

#include "sim/check/span.h"

namespace paxosstore::sim {

// Properties of an operation that hold in every state. The defaults are always correct, but make
// the search slower.
struct StepTraits {
  static constexpr uint32_t kAny = 0xffffffff;

  bool counts = true;     // false: it certainly had no effect, and its answer does not matter
  bool writes = true;     // false: it changes no state. If it is unanswered, it can then be ignored
  bool always = false;    // it is possible in every state
  uint32_t wants = kAny;  // the only state in which it is possible, or can change anything
  uint32_t makes = kAny;  // the only state that it can produce, if it changes anything
  // Operations of the same kind have the same effect and the same answer in every state.
  uint32_t kind = kAny;  // kAny: unlike all others

  // It replaces the state without having seen it.
  bool blind() const { return writes && always && makes != kAny; }
};

class Steps {
 public:
  using StateId = uint32_t;
  static constexpr StateId kFirst = 0;
  static constexpr StateId kMismatch = 0xffffffff;

  Steps() = default;
  virtual ~Steps() = default;
  Steps(const Steps&) = delete;
  Steps& operator=(const Steps&) = delete;

  // Operations are numbered from 0 in the order of their starts.
  virtual uint32_t operations() const = 0;
  virtual Span SpanOf(uint32_t operation) const = 0;
  virtual StepTraits TraitsOf(uint32_t operation) const = 0;

  // The state after the operation on `from`, or kMismatch if its answer would have been different.
  virtual StateId After(StateId from, uint32_t operation) = 0;
  // The states take too much memory. The search ends as if its budget were used up.
  virtual bool IsFull() const { return false; }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_CHECK_STEPS_H_
