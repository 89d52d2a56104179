// Measures whether guided search finds hard planted bugs sooner than plain search
// (docs/CAMPAIGNS.md#guided-search).
#ifndef PAXOSSTORE_TOOLS_PAXSIM_GUIDED_COMPARISON_H_
#define PAXOSSTORE_TOOLS_PAXSIM_GUIDED_COMPARISON_H_

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "sim/store/run/bugs/table.h"

namespace paxosstore::sim {

struct GuidedComparison {
  std::string folder;             // keeps the results, so that a later call continues
  std::vector<std::string> bugs;  // the names of existing planted bugs
  std::chrono::milliseconds cpu;  // the CPU time of both searches, summed over all calls
  uint32_t jobs = 1;
};

// Returns the 20 bugs of the store that have needed the most seeds, without those that hang a run.
std::vector<std::string> HardestBugs(const BugTable& table);

// Runs the comparison and prints its result. REQUIRES: PlantedBugsAreCompiledIn().
absl::Status CompareGuidedSearch(const GuidedComparison& comparison);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_GUIDED_COMPARISON_H_
