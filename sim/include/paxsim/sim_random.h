// Random numbers, all derived from the 64-bit seed of a run. Every draw goes into the determinism
// hash.
//
// Integers only: probabilities are ratios, and distributions are made of uniform pieces.
#ifndef PAXSIM_SIM_RANDOM_H_
#define PAXSIM_SIM_RANDOM_H_

#include <paxsim/determinism_hash.h>
#include <paxsim/runtime/hash.h>
#include <paxsim/runtime/time.h>

#include <compare>
#include <cstdint>
#include <string_view>
#include <vector>

namespace paxsim {

// A probability. A numerator of 0 means never; otherwise numerator >= denominator means always.
// Neither case consumes a random number.
struct Ratio {
  uint64_t numerator = 0;
  uint64_t denominator = 1;
};

// Derives the seed of an independent random stream from the run's seed, a purpose such as
// "network", and an index.
uint64_t SubSeed(uint64_t seed, std::string_view purpose, uint64_t index = 0);

// The key of one random choice: who makes it, and when. Together with the run's seed and the
// choice's purpose, it determines the result. See paxsim/decisions.h.
struct Occasion {
  // The link or actor that makes the choice; the encoding depends on the purpose.
  uint32_t stream = 0;
  // The virtual time of the choice in ns; for a client, its operation's number.
  int64_t at = 0;
  uint64_t ordinal = 0;  // distinguishes the choices that one stream makes at the same time

  friend auto operator<=>(const Occasion&, const Occasion&) = default;
};

// A stream of random numbers (splitmix64). It is cheap to create: most streams make a single
// choice.
class RandomStream {
 public:
  // Creates a stream from `seed`. Each draw is mixed into `*hash` as a draw of `actor`. `hash` must
  // outlive the stream; it is null for plans that are drawn before the run.
  RandomStream(uint64_t seed, DeterminismHash* hash, ActorId actor = kWorld)
      : state_(seed), hash_(hash), actor_(actor) {}
  // Returns a stream without randomness: every draw is 0, and Chance is true only for a probability
  // of 1.
  static RandomStream Calm();

  uint64_t Next();
  // Returns a uniformly distributed number in [0, bound). REQUIRES: bound > 0.
  uint64_t Below(uint64_t bound);
  // Returns a uniformly distributed duration in [low, high]. REQUIRES: low <= high.
  Duration Between(Duration low, Duration high);
  bool Chance(Ratio ratio);

  // Makes this stream append `occasion` to `*made`, once, when a draw has an effect: a number is
  // not 0, or a Chance comes true.
  void Record(const Occasion& occasion, std::vector<Occasion>* made) {
    occasion_ = occasion;
    made_ = made;
  }

  // The amount in thousandths by which Sample lengthens the latencies that it draws from this
  // stream. It may be negative.
  int16_t stretch() const { return stretch_; }
  void set_stretch(int16_t thousandths) { stretch_ = thousandths; }

 private:
  uint64_t NextUnrecorded();
  void Made();

  uint64_t state_;
  DeterminismHash* hash_;
  ActorId actor_;
  bool calm_ = false;
  int16_t stretch_ = 0;
  std::vector<Occasion>* made_ = nullptr;
  Occasion occasion_;
};

// A distribution of latencies: `base`, plus a uniform amount up to `jitter`, plus, with probability
// `tail`, a uniform amount up to `tail_max`.
struct LatencyModel {
  Duration base;
  Duration jitter;
  Ratio tail;
  Duration tail_max;
};
Duration Sample(const LatencyModel& model, RandomStream& stream);

}  // namespace paxsim

#endif  // PAXSIM_SIM_RANDOM_H_
