#include "tools/paxsim/campaign/canary.h"

#include <utility>

#include "reports/campaign/confidence.h"
#include "sim/kernel/sim_random.h"
#include "sim/run/planted.h"
#include "tools/paxsim/bugs/table.h"
#include "tools/paxsim/scenario_files.h"

namespace paxosstore::paxsim {

std::vector<CanaryBug> CanaryBugs() {
  std::vector<CanaryBug> bugs;
  const BugTable table = BuiltInBugTable();
  for (const sim::PlantedBugInfo& info : sim::PlantedBugs()) {
    const uint64_t hits = table.at(std::string(info.name)).hits;
    if (hits == 0) continue;
    // The true rate may be lower than the measured one, and that must not fail a campaign.
    const double rate = reports::ShareBetween(hits, kHitRateRuns).lower;
    bugs.push_back({info.bug, info.name, static_cast<uint64_t>(rate * 1000)});
  }
  return bugs;
}

bool IsCanarySeed(uint64_t seed, uint64_t one_in) {
  return one_in > 0 && sim::SubSeed(seed, "canary", 0) % one_in == 0;
}

absl::StatusOr<Canaries> Canaries::Load(uint64_t one_in) {
  Canaries canaries;
  canaries.one_in_ = one_in;
  if (one_in == 0) return canaries;
  canaries.bugs_ = CanaryBugs();
  absl::StatusOr<NamedScenario> scenario = ReadScenario(kCanaryScenario);
  if (!scenario.ok()) {
    return absl::NotFoundError(std::string(scenario.status().message()) +
                               "; canaries run there: --canary 0 does without them");
  }
  canaries.scenario_ = *std::move(scenario);
  return canaries;
}

Canaries::Canary Canaries::Of(uint64_t seed) const {
  if (bugs_.empty() || !IsCanarySeed(seed, one_in_)) return {nullptr, nullptr};
  return {&bugs_[sim::SubSeed(seed, "canary", 1) % bugs_.size()], &scenario_};
}

}  // namespace paxosstore::paxsim
