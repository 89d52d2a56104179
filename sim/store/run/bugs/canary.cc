#include "sim/store/run/bugs/canary.h"

#include <paxsim/sim_random.h>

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

}  // namespace paxosstore::sim
