#include "sim/campaign/canary.h"

#include "sim/kernel/sim_random.h"

namespace paxosstore::paxsim {

bool IsCanarySeed(uint64_t seed, uint64_t one_in) {
  return one_in > 0 && sim::SubSeed(seed, "canary", 0) % one_in == 0;
}

Canaries::Canary Canaries::Of(uint64_t seed) const {
  if (bugs_.empty() || !IsCanarySeed(seed, one_in_)) return {nullptr, nullptr};
  return {&bugs_[sim::SubSeed(seed, "canary", 1) % bugs_.size()], &scenario_};
}

}  // namespace paxosstore::paxsim
