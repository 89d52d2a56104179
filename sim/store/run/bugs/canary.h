// Canaries are seeds that run with a planted bug, which the oracles must find. They show that a
// campaign without failures was able to find failures: the workers run the right code, the oracles
// are enabled, and failures reach the report.
//
// A canary runs the swarm scenario (kCanaryScenario) with a bug that this scenario finds often;
// `paxsim bugs --canaries` measures how often. A canary never counts as a failure of the store.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_CANARY_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_CANARY_H_

#include <paxsim/campaign.h>
#include <paxsim/catalogue.h>

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/planted_bug.h"
#include "sim/store/library.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

inline constexpr char kCanaryScenario[] = "everything";
inline constexpr uint64_t kCanaryOneInByDefault = 100;

// A deliberate bug that a campaign activates in a few runs (canaries), to prove that its checks can
// find failures.
struct CanaryBug {
  PlantedBug bug = PlantedBug::kNone;
  std::string_view name;
  // The share of runs with this bug that detect it, in thousandths. It is a lower bound with 95 %
  // confidence.
  uint64_t expected_permille = 0;
};

// Returns whether `seed` is a canary: a run with a deliberate bug that the checks should find.
// About one in `one_in` seeds is a canary; 0 disables canaries.
bool IsCanarySeed(uint64_t seed, uint64_t one_in);

class Canaries {
 public:
  // Makes about one in `one_in` seeds a canary, which runs `scenario` with one of the deliberate
  // `bugs`. 0 disables canaries.
  Canaries(uint64_t one_in, std::vector<CanaryBug> bugs, NamedScenario scenario)
      : one_in_(one_in), bugs_(std::move(bugs)), scenario_(std::move(scenario)) {}
  Canaries() = default;

  struct Canary {
    const CanaryBug* bug;
    const NamedScenario* scenario;
  };
  // Returns the deliberate bug and the scenario that `seed` runs if it is a canary. Both are null
  // for an ordinary seed. The choice is the same in all campaigns.
  Canary Of(uint64_t seed) const;
  // Returns the choice of Of(seed) in the form for CampaignPlan::canary_of. REQUIRES:
  // sim::PlantedBugsAreCompiledIn().
  std::optional<CanaryPlan> RunOf(uint64_t seed) const;

 private:
  uint64_t one_in_ = 0;
  std::vector<CanaryBug> bugs_;
  NamedScenario scenario_;
};

// Returns the planted bugs that campaigns use as a self-test (canaries): those with a measured
// detection rate, in the order of planted_bugs.def.
std::vector<CanaryBug> CanaryBugs();
// Returns the same bugs for Catalogue::canaries.
std::vector<sim::Catalogue::Bug> CanaryCatalogue();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_CANARY_H_
