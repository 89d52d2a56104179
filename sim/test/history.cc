#include "sim/test/history.h"

#include "sim/check/drawing.h"
#include "sim/check/search.h"
#include "sim/check/wrong_part.h"

namespace paxsim {
namespace {

constexpr uint64_t kSearchBudget = 200'000'000;

}  // namespace

uint32_t HistoryBase::Begin(const Client& client) {
  entries_.push_back({client.index(), client.simulation().moment().event, {++steps_}});
  return operations() - 1;
}

void HistoryBase::End(uint32_t operation, bool answered, bool refused) {
  if (answered) entries_[operation].span.end = ++steps_;
  entries_[operation].refused = refused;
}

void HistoryBase::Check(Judge& judge, Trace* trace) {
  const std::string prefix = name_.empty() ? "" : name_ + ": ";
  const SearchResult result = SearchLinearization(*this, kSearchBudget);
  if (result.verdict == Verdict::kLinearizable) return;
  if (result.verdict == Verdict::kUndecided) {
    return judge.Fail("linearizability is undecided",
                      prefix + "the search ran out of " + std::string(ToString(result.shortage)) +
                          "\nUse fewer clients or one history for each key, give the operation an "
                          "IsRead(), and call "
                          "Client::Refused for requests that had no effect.");
  }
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
  std::string picture = part.pieces.empty() ? "The first is " + ShowOperation(result.culprit, true)
                                            : DrawTimeLine(evidence);
  while (picture.ends_with('\n')) picture.pop_back();
  judge.Fail("linearizability",
             prefix + "no order of the operations explains their answers\n" + picture);
}

}  // namespace paxsim
