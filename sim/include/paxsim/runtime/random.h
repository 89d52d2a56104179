// Random numbers. Part of the seam: core/ and storage/ have no other source.
#ifndef PAXSIM_RUNTIME_RANDOM_H_
#define PAXSIM_RUNTIME_RANDOM_H_

#include <cstdint>

namespace paxsim {

// The purpose of a draw. The simulator has one stream for each purpose, so an additional draw for
// one purpose does not change the others.
enum class Draw : uint32_t { kBackoff, kPeerChoice, kSweep, kClient, kKnob };

class Random {
 public:
  virtual ~Random() = default;
  // 64 uniformly distributed bits.
  virtual uint64_t Next(Draw purpose) = 0;

  // Uniform in [0, bound). REQUIRES: bound > 0. (Multiply-shift: negligible bias below 2^32, no
  // rejection loop, the same on every platform.)
  uint64_t Below(Draw purpose, uint64_t bound) {
    return static_cast<uint64_t>(
        (__extension__ static_cast<unsigned __int128>(Next(purpose)) * bound) >> 64);
  }
  // True with probability numerator / denominator.
  bool Chance(Draw purpose, uint64_t numerator, uint64_t denominator) {
    return Below(purpose, denominator) < numerator;
  }
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_RANDOM_H_
