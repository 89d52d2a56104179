// The interface through which the linearizability search sees a history and its data type. States
// and operations are identified by numbers.
#ifndef PAXSIM_STEPS_H_
#define PAXSIM_STEPS_H_

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"

namespace paxsim {

// The interval of a history from an operation's invocation to its answer. The real-time order of
// operations depends on nothing else.
struct Span {
  static constexpr uint64_t kNever = std::numeric_limits<uint64_t>::max();

  // The event number of the operation's invocation. Event numbers are unique in a history.
  uint64_t start = 0;
  // The event number of the operation's answer. kNever means that it got no answer, so it takes
  // effect at some moment after its start, or never.
  uint64_t end = kNever;

  bool answered() const { return end != kNever; }
};

// Properties of an operation that hold in every state. The defaults are always correct, but make
// the search slower.
struct StepTraits {
  static constexpr uint32_t kAny = 0xffffffff;

  // Whether the operation matters to the check. False if it certainly had no effect and its answer
  // is irrelevant.
  bool counts = true;
  // Whether the operation may change the state. If it cannot and is unanswered, the search ignores
  // it.
  bool writes = true;
  // Whether the operation, with the answer that it got, is possible in every state.
  bool always = false;
  // The only state in which the operation is possible or can change anything; kAny if there is no
  // single such state.
  uint32_t wants = kAny;
  // The only state that the operation can produce when it changes the state; kAny if there is no
  // single such state.
  uint32_t makes = kAny;
  // The operation's equivalence class: operations of the same kind have the same effect and the
  // same answer in every state.
  uint32_t kind = kAny;  // kAny: the operation is equivalent to no other

  // Returns true if the operation overwrites the state regardless of its previous value.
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

  // Returns the number of operations in the history. They are numbered from 0 in the order of their
  // starts.
  virtual uint32_t operations() const = 0;
  virtual Span SpanOf(uint32_t operation) const = 0;
  virtual StepTraits TraitsOf(uint32_t operation) const = 0;

  // Returns the state after applying `operation` to the state `from`, or kMismatch if the
  // operation's recorded answer is impossible in `from`.
  virtual StateId After(StateId from, uint32_t operation) = 0;
  // Returns true if the stored states take too much memory. The search then ends undecided.
  virtual bool IsFull() const { return false; }
  // Returns how much of the search's budget all calls of After have cost so far, in addition to
  // what the search charges for each call. Override it if one call can take many microseconds.
  virtual uint64_t ExtraCost() const { return 0; }
};

// Finds the answers that would have been legal in place of the wrong answer of a history.

// What the specification does with an operation in one state, whatever answer was recorded.
struct SpecifiedStep {
  std::string answer;
  Steps::StateId after = Steps::kMismatch;
};

struct LegalAnswers {
  std::vector<std::string> answers;  // The answers are sorted.
  bool complete = true;              // If this is false, further answers may be legal.
};

// Returns the answers of the operation `culprit` (SearchResult::culprit) with which the history is
// linearizable up to the end of that operation. `specified` applies the operation to a state. The
// search has a small fixed budget, and ends after a few answers.
LegalAnswers FindLegalAnswers(Steps& steps, uint32_t culprit,
                              absl::FunctionRef<SpecifiedStep(Steps::StateId)> specified);

// Lists the answers on one line, as in "3 or 4".
std::string ToString(const LegalAnswers& legal);

}  // namespace paxsim

#endif  // PAXSIM_STEPS_H_
