// The rare branches of core/base/sometimes.def by name, and how often a run has reached them.
#ifndef PAXOSSTORE_SIM_RUN_SOMETIMES_H_
#define PAXOSSTORE_SIM_RUN_SOMETIMES_H_

#include <span>
#include <string_view>

#include "core/base/sometimes.h"

namespace paxosstore::sim {

struct SometimesInfo {
  std::string_view name;  // for example "RepeatAnswered"
  std::string_view what;  // what has happened when the branch is reached
};

// Returns all rare branches in the order of the catalogue, which is that of SometimesCounts.
std::span<const SometimesInfo> SometimesPoints();
// Returns true in the simulation build (targets *_planted). In other builds nothing is counted.
bool SometimesAreCounted();
// Resets the counts of this thread.
void ResetSometimes();
SometimesCounts CurrentSometimes();
// Adds `counts`, which may be empty, to `*sum`.
void AddSometimes(const SometimesCounts& counts, SometimesCounts* sum);
// Returns how often the rare branch with this name was reached. REQUIRES: the name is in the
// catalogue.
uint64_t CountOf(const SometimesCounts& counts, std::string_view name);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_SOMETIMES_H_
