// Finds the answers that would have been legal in place of the wrong answer of a history.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_LEGAL_ANSWERS_H_
#define PAXOSSTORE_SIM_LIB_CHECK_LEGAL_ANSWERS_H_

#include <cstdint>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "sim/lib/check/steps.h"

namespace paxosstore::sim {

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

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_LEGAL_ANSWERS_H_
