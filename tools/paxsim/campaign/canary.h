// Canaries: some seeds run with a planted bug, and the oracles must find it. So a campaign without
// failures shows that it would have found some: that workers run the right code, that oracles are
// on, and that failures reach the report.
//
// A canary runs the swarm with a bug that the swarm finds often; `paxsim bugs --canaries` measures
// how often. A canary never counts as a failure of the store.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_CANARY_H_
#define PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_CANARY_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/base/planted_bug.h"
#include "tools/paxsim/campaign/named_scenario.h"

namespace paxosstore::paxsim {

inline constexpr char kCanaryScenario[] = "everything";

// A bug that a campaign may plant.
struct CanaryBug {
  PlantedBug bug = PlantedBug::kNone;
  std::string_view name;
  // At least this many of a thousand seeds find it, with 95 % confidence.
  uint64_t expected_permille = 0;
};

// The bugs with measurements, in the order of the catalogue.
std::vector<CanaryBug> CanaryBugs();

// Whether the seed is a canary if about one of `one_in` seeds is; 0: none is.
bool IsCanarySeed(uint64_t seed, uint64_t one_in);

class Canaries {
 public:
  // About one of `one_in` seeds; 0: none.
  static absl::StatusOr<Canaries> Load(uint64_t one_in);
  Canaries() = default;

  struct Canary {
    const CanaryBug* bug;
    const NamedScenario* scenario;
  };
  // What the seed runs instead of its own scenario. A null bug: the seed is not a canary. The same
  // in all campaigns.
  Canary Of(uint64_t seed) const;
  uint64_t one_in() const { return one_in_; }

 private:
  uint64_t one_in_ = 0;
  std::vector<CanaryBug> bugs_;
  NamedScenario scenario_;
};

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_CANARY_H_
