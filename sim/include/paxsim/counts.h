// Counters that are identified by name, such as the injected faults of each kind.
#ifndef PAXSIM_COUNTS_H_
#define PAXSIM_COUNTS_H_

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace paxsim {

// Maps names to counts. A name that is missing has the count 0.
using Counts = std::map<std::string, uint64_t, std::less<>>;

inline uint64_t CountOf(const Counts& counts, std::string_view name) {
  const auto found = counts.find(name);
  return found == counts.end() ? 0 : found->second;
}

inline void AddCounts(const Counts& counts, Counts* sum) {
  for (const auto& [name, count] : counts) (*sum)[name] += count;
}

// The cases that an oracle has judged, and those that it has exempted. The oracle decides what a
// case is, such as a request or a message, and counts each one once, whatever the verdict.
struct Tally {
  void Judged(uint64_t cases = 1) { judged += cases; }
  // `reason` is a short clause that is the same in all runs, such as "the node is paused".
  void Exempt(std::string_view reason, uint64_t cases = 1) {
    const auto found = exempt.find(reason);
    (found != exempt.end() ? found->second : exempt[std::string(reason)]) += cases;
  }
  // Exempts one case if `condition` is true. Returns `condition`.
  bool ExemptIf(bool condition, std::string_view reason) {
    if (condition) Exempt(reason);
    return condition;
  }
  // Counts one case: as exempt if `condition` is true, and otherwise as judged. Returns true if the
  // case is to be judged.
  bool JudgedUnless(bool condition, std::string_view reason) {
    if (!ExemptIf(condition, reason)) Judged();
    return !condition;
  }
  // Returns the number of all cases, judged or exempt.
  uint64_t cases() const {
    uint64_t sum = judged;
    for (const auto& [reason, count] : exempt) sum += count;
    return sum;
  }
  bool operator==(const Tally&) const = default;

  uint64_t judged = 0;
  Counts exempt = {};  // by reason
};

// Maps the names of oracles to their tallies. An oracle may count one of its rules separately,
// under the name "oracle: rule".
using Tallies = std::map<std::string, Tally, std::less<>>;

}  // namespace paxsim

#endif  // PAXSIM_COUNTS_H_
