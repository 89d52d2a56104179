// Random numbers, all derived from the 64-bit seed of a run. Every draw goes into the determinism
// hash.
//
// Integers only: probabilities are ratios, and distributions are made of uniform pieces.
#ifndef PAXOSSTORE_SIM_KERNEL_SIM_RANDOM_H_
#define PAXOSSTORE_SIM_KERNEL_SIM_RANDOM_H_

#include <compare>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/mix_seed.h"
#include "core/runtime/time.h"
#include "sim/kernel/determinism_hash.h"

namespace paxosstore::sim {

// A probability. A numerator of 0 means never; otherwise numerator >= denominator means always.
// Neither case consumes a random number.
struct Ratio {
  uint64_t numerator = 0;
  uint64_t denominator = 1;
};

// The seed of a sub-stream: a function of the run's seed, a purpose ("network") and an index.
uint64_t SubSeed(uint64_t seed, std::string_view purpose, uint64_t index = 0);

// Identifies a choice: who makes it, and when. See sim/kernel/decisions.h.
struct Occasion {
  uint32_t stream = 0;   // who decides; the meaning depends on the purpose
  int64_t at = 0;        // the virtual time in ns, or the operation of a client
  uint64_t ordinal = 0;  // distinguishes choices of one stream at the same time

  friend auto operator<=>(const Occasion&, const Occasion&) = default;
};

// A stream of random numbers (splitmix64). It is cheap to create: most streams make a single
// choice.
class RandomStream {
 public:
  // Draws go into `*hash` as draws of `actor`. `hash` is null for plans that are drawn before the
  // run. `hash` must outlive the stream.
  RandomStream(uint64_t seed, DeterminismHash* hash, ActorId actor = kWorld)
      : state_(seed), hash_(hash), actor_(actor) {}
  // Returns a calm stream: every draw is 0, and Chance is true only for a ratio that means always.
  static RandomStream Calm();

  uint64_t Next();
  // Uniform in [0, bound). REQUIRES: bound > 0.
  uint64_t Below(uint64_t bound);
  // Uniform in [low, high]. REQUIRES: low <= high.
  Duration Between(Duration low, Duration high);
  bool Chance(Ratio ratio);

  // Appends `occasion` to `*made` if a draw has a different result than it would have in a calm
  // stream.
  void Record(const Occasion& occasion, std::vector<Occasion>* made) {
    occasion_ = occasion;
    made_ = made;
  }

 private:
  uint64_t NextUnrecorded();
  void Made();

  uint64_t state_;
  DeterminismHash* hash_;
  ActorId actor_;
  bool calm_ = false;
  std::vector<Occasion>* made_ = nullptr;
  Occasion occasion_;
};

// A duration: base, plus up to `jitter`, and sometimes up to `tail_max` more.
struct LatencyModel {
  Duration base;
  Duration jitter;
  Ratio tail;
  Duration tail_max;
};
Duration Sample(const LatencyModel& model, RandomStream& stream);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_KERNEL_SIM_RANDOM_H_
