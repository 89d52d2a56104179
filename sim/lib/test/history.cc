#include <paxsim/evidence.h>
#include <paxsim/history.h>
#include <paxsim/search.h>
#include <unistd.h>

#include "sim/lib/check/drawing.h"

namespace paxsim {
namespace {

// A search with this budget takes minutes. Do not lower it: in release 1.0.0 a search could use all
// of Options::real_time_limit, and the tests that passed then must still pass.
constexpr uint64_t kSearchBudget = 200'000'000;
constexpr size_t kDerivationStepsMax = 2'000'000;

// A callback for SearchInterrupt that never stops the search. It postpones the alarm of
// Options::real_time_limit while the search advances, so only a model that is stuck is a hang.
struct PostponeAlarm {
  bool operator()() {
    if (++calls % 1024 != 0) return false;
    if (seconds == 0) seconds = alarm(0);
    alarm(seconds);
    return false;
  }
  unsigned calls = 0, seconds = 0;
};

}  // namespace

uint32_t HistoryBase::Begin(const Client& client) {
  entries_.push_back({client.index(), client.simulation().moment().event, {++steps_}});
  return operations() - 1;
}

void HistoryBase::End(uint32_t operation, bool answered, bool refused) {
  if (answered) entries_[operation].span.end = ++steps_;
  entries_[operation].refused = refused;
}

StepTraits HistoryBase::TraitsOf(uint32_t operation) const {
  if (!traits_.empty()) return traits_[operation];
  return {.counts = !entries_[operation].refused, .writes = !IsRead(operation)};
}

void HistoryBase::DeriveTraits() {
  struct Seen {
    size_t possible = 0;       // the number of states in which the operation is possible
    StateId from = 0, to = 0;  // the last such state, and the state after it
    bool writes = false, one_result = true;
  };
  std::vector<Seen> seen(operations());
  for (StateId from = 0; from < states(); ++from) {
    if (states() * operations() > kDerivationStepsMax) return;
    for (uint32_t i = 0; i < operations(); ++i) {
      const StateId to = entries_[i].refused ? kMismatch : After(from, i);
      if (to == kMismatch) continue;
      Seen& one = seen[i];
      one = {one.possible + 1, from, to, one.writes || to != from,
             one.one_result && (one.possible == 0 || to == one.to)};
    }
  }
  for (uint32_t i = 0; i < operations(); ++i) {
    const Seen& one = seen[i];
    traits_.push_back({.counts = !entries_[i].refused,
                       .writes = one.writes,
                       .always = one.possible == states(),
                       .wants = one.possible == 1 ? one.from : StepTraits::kAny,
                       .makes = one.writes && one.one_result ? one.to : StepTraits::kAny});
  }
}

void HistoryBase::Check(Judge& judge, Trace* trace) {
  const std::string prefix = name_.empty() ? "" : name_ + ": ";
  const SearchInterrupt progress(PostponeAlarm{});
  traits_.clear();
  SearchResult result = SearchLinearization(*this, kSearchBudget);
  // Exact traits take time to find, but they decide hard histories and make the evidence much
  // shorter.
  if (result.verdict != Verdict::kLinearizable) DeriveTraits();
  if (result.verdict == Verdict::kUndecided && !traits_.empty())
    result = SearchLinearization(*this, kSearchBudget);
  Tally& tally = judge.tally("linearizability");
  if (tally.ExemptIf(result.verdict == Verdict::kUndecided, "undecided")) {
    return judge.Fail(kHistoryUndecided,
                      prefix + std::string(ToString(result.shortage)) +
                          "\nUse fewer clients or one history for each key, give the operation an "
                          "IsRead(), and call Client::Refused for requests that had no effect.");
  }
  tally.Judged();
  if (result.verdict == Verdict::kLinearizable) return;
  const WrongPart part = FindWrongPart(*this, kSearchBudget);
  Evidence evidence;
  for (const StateId state : part.before)
    evidence.before += (evidence.before.empty() ? "" : " or ") + ShowState(state);
  for (const auto& [operation, span] : part.pieces) {
    const Entry& entry = entries_[operation];
    evidence.guilty.push_back(
        {"c" + std::to_string(entry.client), ShowOperation(operation, span.answered()), span});
    if (trace == nullptr) continue;
    for (TracedOperation& traced : trace->operations) {
      traced.guilty |= traced.client == entry.client && traced.started.event == entry.event;
    }
  }
  const uint32_t culprit = result.culprit;
  evidence.culprit = {"c" + std::to_string(entries_[culprit].client), ShowOperation(culprit, true),
                      SpanOf(culprit)};
  traits_.clear();  // They hold only for the states that the recorded answers lead to.
  evidence.legal = ToString(
      FindLegalAnswers(*this, culprit, [&](StateId from) { return Specified(from, culprit); }));
  std::string picture = DrawTimeLine(evidence);
  while (picture.ends_with('\n')) picture.pop_back();
  judge.Fail("linearizability",
             prefix + "no order of the operations explains their answers\n" + picture);
}

}  // namespace paxsim
