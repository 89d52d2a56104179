#include "sim/store/model/history/linearizability.h"

#include <paxsim/evidence.h>
#include <paxsim/judge.h>
#include <paxsim/search.h>

#include <algorithm>
#include <utility>

#include "core/base/planted_bug.h"
#include "sim/store/model/history/few_unanswered.h"
#include "sim/store/model/history/narrowed_history.h"
#include "sim/store/model/history/sequential.h"
#include "sim/store/model/history/state_table.h"
#include "sim/store/model/history/witness.h"

namespace paxosstore::sim {
namespace {

constexpr std::string_view kByVersions = "versions";
constexpr std::string_view kBySearch = "search";
constexpr std::string_view kByNobody = "nobody";

size_t UnansweredWrites(const std::vector<Operation>& operations) {
  return static_cast<size_t>(
      std::count_if(operations.begin(), operations.end(), [](const Operation& operation) {
        return operation.fate == Fate::kUnknown && MayWrite(operation);
      }));
}

bool ProvenByNarrowing(const std::vector<Operation>& operations, uint64_t budget) {
  const std::optional<std::vector<Operation>> narrowed = NarrowByVersions(operations);
  return narrowed.has_value() && SearchHistory(*narrowed, budget).verdict == Verdict::kLinearizable;
}

// Describes the operation at which the search failed, and the last few operations that started
// before it ended.
std::string Explain(const std::vector<Operation>& operations, const SearchResult& result) {
  constexpr size_t kShown = 8;
  const Operation& culprit = operations[result.culprit];
  std::string text =
      result.verdict == Verdict::kUndecided
          ? std::string(ToString(result.shortage)) + "\n  the search stopped at " +
                ToString(culprit)
          : "no order explains the answers" +
                ExpectedAndSeen(ToString(StateTable(operations).LegalAnswersOf(result.culprit)),
                                ToString(culprit));
  text += "\n  near it:";
  std::vector<const Operation*> near;
  for (const Operation& operation : operations) {
    if (&operation != &culprit && operation.start < culprit.end &&
        operation.fate != Fate::kNotDone) {
      near.push_back(&operation);
    }
  }
  std::sort(near.begin(), near.end(), [](const Operation* a, const Operation* b) {
    return a->end != b->end ? a->end < b->end : a->start < b->start;
  });
  const size_t skip = near.size() > kShown ? near.size() - kShown : 0;
  for (size_t i = skip; i < near.size(); ++i) text += "\n    " + ToString(*near[i]);
  return text;
}

}  // namespace

SearchResult SearchHistory(const std::vector<Operation>& operations, uint64_t budget) {
  StateTable table(operations);
  return SearchLinearization(table, budget);
}

HistoryVerdict DecideHistory(const std::vector<Operation>& operations,
                             const CheckOptions& options) {
  if (PLANTED_BUG(kCheckerSkipsReads)) {
    std::vector<Operation> writes = operations;
    const auto reads = [](const Operation& operation) { return !MayWrite(operation); };
    if (std::erase_if(writes, reads) > 0) return DecideHistory(writes, options);
  }
  if (std::optional<std::string> unknown = FindUnknownCommand(operations)) {
    return {Verdict::kUndecided, kByNobody, *std::move(unknown)};
  }
  std::string obstacle;
  const bool proven =
      options.use_versions && (ProvenByWitness(operations, &obstacle) ||
                               ProvenByNarrowing(operations, options.search_budget));
  if (proven) {
    const HistoryVerdict verdict{Verdict::kLinearizable, kByVersions, ""};
    const bool search = options.always_search &&
                        UnansweredWrites(operations) <= options.always_search_unanswered_max;
    if (!search) return verdict;
    // The witness has proven the history. Only a definite contradiction from the search would
    // indicate a bug in the checker itself.
    const SearchResult again = SearchHistory(operations, options.search_budget);
    if (again.verdict != Verdict::kViolation) return verdict;
    return {Verdict::kViolation, kBySearch,
            "the layers of the checker disagree: " + Explain(operations, again)};
  }
  // One of the two searches is often much faster, but we cannot predict which. So each first gets a
  // small part of the budget.
  SearchResult result;
  for (const uint64_t budget : {options.search_budget / 20, options.search_budget}) {
    if (ProvenWithFewUnanswered(operations, budget)) {
      return {Verdict::kLinearizable, kBySearch, ""};
    }
    result = SearchHistory(operations, budget);
    if (result.verdict != Verdict::kUndecided) break;
  }
  if (result.verdict == Verdict::kLinearizable) return {result.verdict, kBySearch, ""};
  const bool has_versions = std::ranges::any_of(
      operations, [](const Operation& operation) { return operation.version != EntryId(); });
  const std::string hint = has_versions && !obstacle.empty() ? "\n    " + obstacle : "";
  std::string text = Explain(operations, result) + hint;
  // A zero byte in an argument would end the printed report.
  for (size_t at = 0; (at = text.find('\0', at)) != text.npos;) text.replace(at, 1, "\\x00");
  return {result.verdict, kBySearch, text};
}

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
