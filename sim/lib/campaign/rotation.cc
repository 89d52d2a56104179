#include "sim/lib/campaign/rotation.h"

#include <paxsim/sim_random.h>

#include <vector>

namespace paxsim {

uint64_t RotatedPosition(uint64_t index, uint64_t length, std::string_view purpose) {
  return (index % length + SubSeed(index / length, purpose) % length) % length;
}

Turn TurnOfSeed(std::span<const NamedCase> scenarios, uint64_t seed) {
  std::vector<size_t> unweighted;
  uint64_t block_length = 0;
  for (size_t i = 0; i < scenarios.size(); ++i) {
    block_length += scenarios[i].scenario->campaign_weight();
    if (scenarios[i].scenario->campaign_weight() == 0) unweighted.push_back(i);
  }
  if (!unweighted.empty()) ++block_length;
  const uint64_t block = (seed - 1) / block_length;
  uint64_t position = RotatedPosition(seed - 1, block_length, "campaign block");
  for (size_t i = 0; i < scenarios.size(); ++i) {
    const uint64_t weight = scenarios[i].scenario->campaign_weight();
    if (position < weight) return {i, block * weight + position};
    position -= weight;
  }
  const uint64_t round = block / unweighted.size();
  // The shift grows by 0 or 1 with each round, with a prime period.
  const uint64_t shift = round * 62 / 101;
  return {unweighted[(block - shift) % unweighted.size()], round};
}

uint64_t SeedsForAllScenarios(std::span<const NamedCase> scenarios) {
  uint64_t weights = 0, unweighted = 0;
  for (const NamedCase& named : scenarios) {
    weights += named.scenario->campaign_weight();
    if (named.scenario->campaign_weight() == 0) ++unweighted;
  }
  // One block is added for the shift between two rounds, and one for the partial blocks at the
  // ends.
  return (weights + 1) * (unweighted + 2);
}

}  // namespace paxsim
