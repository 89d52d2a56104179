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

}  // namespace paxsim

#endif  // PAXSIM_COUNTS_H_
