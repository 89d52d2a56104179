#include "sim/lib/shrink/premises.h"

#include <paxsim/judge.h>
#include <paxsim/planner.h>

#include <algorithm>
#include <string_view>

namespace paxsim {
namespace {

// Returns the part of the message that identifies a stated promise; empty for other oracles.
std::string_view StatementOf(const Failure& failure) {
  const std::string_view what = failure.what;
  const size_t line_end = std::min(what.find('\n'), what.size());
  if (failure.oracle == kExpectedAnswerName) return what.substr(line_end);
  const bool is_stated = failure.oracle == kLatencyBoundName || failure.oracle == kAlwaysName;
  return is_stated ? what.substr(0, line_end) : "";
}

bool ExpectsNoAnswer(const Failure& failure) {
  const std::string_view statement = StatementOf(failure);
  const std::string_view expected = statement.substr(0, statement.find('\n', 1));
  return failure.oracle == kExpectedAnswerName &&
         (expected.find(kUnknownOutcome) != expected.npos ||
          expected.find(kNotDoneOutcome) != expected.npos);
}

// Returns the kinds and targets of the events that would end `fault`.
FaultPlan PossibleEnds(const Fault& fault) {
  if (!Injects(fault.kind) || fault.lasts.ns > 0) return {};
  FaultPlan ends = EndsOf(fault, {});
  // A delayed crash ends with a restart, and a program's own fault may end with one of its kind.
  if (ends.empty()) ends = {{.kind = faults::kRestart, .node = fault.node}, fault};
  if (ends[0].kind == faults::kRestoreLink) ends.push_back({.kind = faults::kUnblock});
  return ends;
}

bool KeepsEndsOfFaults(FaultPlan all, const FaultPlan& kept) {
  SortPlan(all);
  for (const Fault& fault : kept) {
    for (const Fault& end : PossibleEnds(fault)) {
      const auto ends_it = [&](const Fault& later) {
        return later.at > fault.at && later.kind == end.kind && later.node == end.node;
      };
      const auto first = std::ranges::find_if(all, ends_it);
      const auto is_as_early = [&](const Fault& later) {
        return ends_it(later) && later.at <= first->at;
      };
      if (first != all.end() && std::ranges::none_of(kept, is_as_early)) return false;
    }
  }
  return true;
}

}  // namespace

bool KeepsPremises(const FailureCase& failing, const FailureCase& candidate) {
  if (StatementOf(failing.failure).empty()) return true;
  if (failing.failure.oracle == kLatencyBoundName &&
      (candidate.until != failing.until ||
       SizeOf(*candidate.scenario).operations != SizeOf(*failing.scenario).operations)) {
    return false;
  }
  FaultPlan all = failing.scenario->Clone()->faults();
  const FaultPlan kept = candidate.scenario->Clone()->faults();
  if (ExpectsNoAnswer(failing.failure)) return kept.size() == all.size();
  return KeepsEndsOfFaults(std::move(all), kept);
}

bool IsSameViolation(const Failure& a, const Failure& b) {
  return a.oracle == b.oracle && StatementOf(a) == StatementOf(b);
}

}  // namespace paxsim
