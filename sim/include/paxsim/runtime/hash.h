// Hash functions whose results are the same in all builds.
#ifndef PAXSIM_RUNTIME_HASH_H_
#define PAXSIM_RUNTIME_HASH_H_

#include <cstdint>
#include <string_view>

namespace paxsim {

// Hashes a name at compile time, such as one from the catalogues planted_bugs.def and
// sometimes.def.
//
// Code that uses one name does not depend on the others, and is not compiled again when the
// catalogue grows. tools/lint checks that each name is in its catalogue.

// Returns the 64-bit FNV-1a hash of `name`. No name in the catalogues (planted_bugs.def,
// sometimes.def) hashes to 0.
constexpr uint64_t HashOfName(std::string_view name) {
  uint64_t hash = 0xcbf29ce484222325;
  for (const char c : name) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return hash;
}

// A deterministic hash of a 64-bit number, used to derive pseudo-random numbers from a seed.

// Returns a pseudo-random hash of `value`, computed by one step of splitmix64.
constexpr uint64_t MixSeed(uint64_t value) {
  uint64_t z = value + 0x9E3779B97F4A7C15ull;
  z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9ull;
  z = (z ^ (z >> 27)) * 0x94D049BB133111EBull;
  return z ^ (z >> 31);
}

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_HASH_H_
