// A deterministic hash of a 64-bit number, used to derive pseudo-random numbers from a seed.
#ifndef PAXOSSTORE_CORE_BASE_MIX_SEED_H_
#define PAXOSSTORE_CORE_BASE_MIX_SEED_H_

#include <cstdint>

namespace paxosstore {

// Returns a pseudo-random hash of `value`, computed by one step of splitmix64.
constexpr uint64_t MixSeed(uint64_t value) {
  uint64_t z = value + 0x9E3779B97F4A7C15ull;
  z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9ull;
  z = (z ^ (z >> 27)) * 0x94D049BB133111EBull;
  return z ^ (z >> 31);
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_MIX_SEED_H_
