#include "tools/paxsim/real/waits.h"

#include <algorithm>
#include <map>

namespace paxosstore::paxsim::real {
namespace {

bool Overlap(const Wait& wait, const AppliedFault& strike) {
  return wait.from <= strike.end && wait.to >= strike.begin;
}

bool IsStruck(const AppliedFault& strike, NodeId node) {
  return (strike.nodes >> (node.value() - 1) & 1) != 0;
}

// Returns a fault that overlaps the wait, or null. Sets `*several` if there is more than one.
const AppliedFault* FindStrike(const std::vector<AppliedFault>& strikes, const Wait& wait,
                               bool* several) {
  const AppliedFault* found = nullptr;
  for (const AppliedFault& strike : strikes) {
    if (!Overlap(wait, strike)) continue;
    *several = found != nullptr;
    found = &strike;
    if (*several) break;
  }
  return found;
}

}  // namespace

std::vector<WaitRow> LongestWaits(const std::vector<AppliedFault>& strikes,
                                  const std::vector<Wait>& waits) {
  WaitRow calm{"no fault"}, mixed{"several at once"};
  std::map<sim::FaultKind, WaitRow> rows;
  for (const AppliedFault& strike : strikes) {
    WaitRow& row = rows[strike.kind];
    row.fault = std::string(sim::ToString(strike.kind));
    ++row.times;
  }
  for (const Wait& wait : waits) {
    bool several = false;
    const AppliedFault* strike = FindStrike(strikes, wait, &several);
    WaitRow& row = several ? mixed : strike == nullptr ? calm : rows[strike->kind];
    const bool struck = strike != nullptr && !several && IsStruck(*strike, wait.node);
    Duration& longest = struck ? row.struck : row.others;
    longest = std::max(longest, wait.to - wait.from);
  }
  std::vector<WaitRow> all{calm};
  for (const auto& [kind, row] : rows) all.push_back(row);
  if (mixed.others.ns > 0) all.push_back(mixed);
  return all;
}

}  // namespace paxosstore::paxsim::real
