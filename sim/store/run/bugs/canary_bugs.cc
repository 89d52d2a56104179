#include "sim/store/run/bugs/canary_bugs.h"

#include <paxsim/statistics.h>

#include <string>

#include "sim/store/run/bugs/table.h"
#include "sim/store/run/planted.h"

namespace paxosstore::sim {

std::vector<CanaryBug> CanaryBugs() {
  std::vector<CanaryBug> bugs;
  const BugTable table = BuiltInBugTable();
  for (const sim::PlantedBugInfo& info : sim::PlantedBugs()) {
    const uint64_t hits = table.at(std::string(info.name)).hits;
    if (hits == 0) continue;
    // The true rate may be lower than the measured one, and that must not fail a campaign.
    const double rate = sim::ShareBetween(hits, kHitRateRuns).lower;
    bugs.push_back({info.bug, info.name, static_cast<uint64_t>(rate * 1000)});
  }
  return bugs;
}

std::vector<sim::Catalogue::Bug> CanaryCatalogue() {
  std::vector<sim::Catalogue::Bug> bugs;
  for (const CanaryBug& bug : CanaryBugs()) {
    bugs.push_back({std::string(bug.name), std::string(sim::InfoOf(bug.bug).mechanism),
                    bug.expected_permille});
  }
  return bugs;
}

}  // namespace paxosstore::sim
