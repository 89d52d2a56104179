#include "sim/store/run/bugs/canary.h"

#include <paxsim/sim_random.h>
#include <paxsim/statistics.h>

#include <string>

#include "sim/store/run/bugs/table.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/subject/store_case.h"

namespace paxosstore::sim {

bool IsCanarySeed(uint64_t seed, uint64_t one_in) {
  return one_in > 0 && sim::SubSeed(seed, "canary", 0) % one_in == 0;
}

Canaries::Canary Canaries::Of(uint64_t seed) const {
  if (bugs_.empty() || !IsCanarySeed(seed, one_in_)) return {nullptr, nullptr};
  return {&bugs_[sim::SubSeed(seed, "canary", 1) % bugs_.size()], &scenario_};
}

std::optional<CanaryPlan> Canaries::RunOf(uint64_t seed) const {
  const Canary canary = Of(seed);
  if (canary.bug == nullptr) return std::nullopt;
  const std::string bug(canary.bug->name);
  return CanaryPlan{bug,
                    {scenario_.path, std::make_shared<sim::StoreCase>(scenario_.scenario, bug)},
                    {"--bug", bug}};
}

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
