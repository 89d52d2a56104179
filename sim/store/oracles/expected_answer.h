// Oracle "expected answer": a scripted operation has one of the outcomes that its scenario lists.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_EXPECTED_ANSWER_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_EXPECTED_ANSWER_H_

#include <paxsim/judge.h>

#include <algorithm>
#include <string>
#include <vector>

#include "absl/strings/str_join.h"
#include "sim/store/library.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

inline bool HasOutcome(const Operation& operation, const std::string& outcome) {
  if (outcome == kUnknownOutcome) return operation.fate == Fate::kUnknown;
  if (outcome == kNotDoneOutcome) return operation.fate == Fate::kNotDone;
  if (operation.fate != Fate::kOk) return false;
  const std::string seen = RepliesInWords(operation.replies);
  return seen == outcome || seen == "\"" + outcome + "\"" || seen == "(integer) " + outcome;
}

// Reports a failure to `judge` unless `expect` is empty or has the outcome of the operation that
// has just ended. An outcome is "unknown", "not done", or the replies as RepliesInWords prints
// them. A single string or integer may also be given bare.
inline void CheckExpectedAnswer(const std::vector<std::string>& expect, const History& history,
                                History::Handle ended, Judge* judge) {
  const Operation& operation = history.at(ended);
  const auto is_met = [&](const std::string& outcome) { return HasOutcome(operation, outcome); };
  if (expect.empty()) return;
  judge->tally(kExpectedAnswerName).Judged();
  if (std::ranges::any_of(expect, is_met)) return;
  std::string what =
      "an operation has another outcome than the scenario expects: " + ToString(operation) +
      "\n  expected: " + absl::StrJoin(expect, " or ") + "\n  seen: " + WhatHappened(operation);
  // Shrinking keeps these lines as they are, and with them the writes.
  for (const Operation& other : history.of(ended.object)) {
    if (&other == &operation || std::ranges::none_of(other.commands, &model::Command::MayWrite))
      continue;
    const bool is_earlier = other.end < operation.start || other.fate == Fate::kNotDone;
    what += (is_earlier ? "\n  earlier write: " : "\n  concurrent write: ") + WhatHappened(other);
  }
  judge->Fail(kExpectedAnswerName, what);
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_EXPECTED_ANSWER_H_
