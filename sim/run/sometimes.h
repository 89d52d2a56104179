// Counts how often a run reaches each rare branch: a code location, listed in
// core/base/sometimes.def, that at least one run of a campaign should reach.
#ifndef PAXOSSTORE_SIM_RUN_SOMETIMES_H_
#define PAXOSSTORE_SIM_RUN_SOMETIMES_H_

#include <span>
#include <string_view>

#include "core/base/sometimes.h"

namespace paxosstore::sim {

struct SometimesInfo {
  std::string_view name;  // the name of the rare branch, for example "RepeatAnswered"
  std::string_view what;  // what has happened when the branch is reached
};

// Returns all rare branches (code locations that some run should reach), in the order of
// core/base/sometimes.def and of SometimesCounts.
std::span<const SometimesInfo> SometimesPoints();
// Returns true if this binary counts how often the rare branches of core/base/sometimes.def are
// reached, as the *_planted targets do.
bool SometimesAreCounted();
// Sets this thread's counts of reached rare branches to zero.
void ResetSometimes();
SometimesCounts CurrentSometimes();
// Adds each rare branch's count in `counts`, which may be empty, to its count in `*sum`.
void AddSometimes(const SometimesCounts& counts, SometimesCounts* sum);
// Returns how often the rare branch with this name was reached, according to `counts`. REQUIRES:
// core/base/sometimes.def lists the name.
uint64_t CountOf(const SometimesCounts& counts, std::string_view name);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_SOMETIMES_H_
