#include "sim/store/model/history/history_evidence.h"

#include "sim/lib/check/search.h"
#include "sim/lib/check/wrong_part.h"
#include "sim/store/model/history/state_table.h"

namespace paxosstore::sim {

Evidence FindEvidence(const std::vector<Operation>& operations, uint64_t budget) {
  constexpr size_t kStatesMax = 4;
  StateTable table(operations);
  const WrongPart part = FindWrongPart(table, budget);
  Evidence evidence;
  size_t shown = 0;
  for (size_t i = 0; i < part.before.size(); ++i) {
    for (const reference::State& state : table.StateOf(part.before[i]).states) {
      if (++shown > kStatesMax + 1) break;
      evidence.before += shown == 1 ? "" : " or ";
      evidence.before += shown <= kStatesMax ? reference::InWords(state) : "others";
    }
  }
  for (const WrongPart::Piece& piece : part.pieces) {
    const Operation& operation = operations[piece.operation];
    evidence.guilty.push_back(
        {"c" + ToString(operation.client), WhatHappened(operation), piece.span});
  }
  const SearchResult result = SearchLinearization(table, budget);
  if (result.verdict != Verdict::kViolation) return evidence;
  const Operation& culprit = operations[result.culprit];
  evidence.culprit = {"c" + ToString(culprit.client), WhatHappened(culprit),
                      table.SpanOf(result.culprit)};
  evidence.legal = ToString(table.LegalAnswersOf(result.culprit));
  return evidence;
}

}  // namespace paxosstore::sim
