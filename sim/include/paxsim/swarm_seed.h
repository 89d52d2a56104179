// Seeds with the same last twelve decimal digits are variations of each other. They have the same
// settings, such as the fault families of a swarm and the active buggify points, but their faults,
// operations and schedules are independent. So a seed alone repeats any run of a guided search.
#ifndef PAXSIM_SWARM_SEED_H_
#define PAXSIM_SWARM_SEED_H_

#include <cstdint>

namespace paxsim {

inline constexpr uint64_t kSwarmSeeds = 1'000'000'000'000;

// Returns the seed from which the run with `seed` draws its settings.
constexpr uint64_t SwarmSeed(uint64_t seed) { return seed % kSwarmSeeds; }

}  // namespace paxsim

#endif  // PAXSIM_SWARM_SEED_H_
