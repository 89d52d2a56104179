// Every random choice of a run, as data: a pure function of the run's seed and of the occasion of
// the choice. A choice does not depend on earlier draws.
//
// So an additional message does not change the fate of others, removing a fault leaves the other
// faults as they were, and a stored failure survives harmless changes of the code. Choices can also
// be listed, replaced one by one, and stored. This is how failures are shrunk.
#ifndef PAXSIM_DECISIONS_H_
#define PAXSIM_DECISIONS_H_

#include <paxsim/determinism_hash.h>
#include <paxsim/event_queue.h>
#include <paxsim/runtime/named.h>
#include <paxsim/runtime/random.h>
#include <paxsim/runtime/time.h>
#include <paxsim/sim_random.h>

#include <array>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxsim {

// A small change of the random choices of a run (Decisions::Vary). `replay`, `shrink` and `why`
// use variations to learn how a failure depends on chance. The default changes nothing.
struct Variation {
  uint64_t number = 0;  // Each number gives other draws, and other factors for the latencies.

  // If set, the choices made at this time or later are drawn again, even those that a Restriction
  // has switched off. What clients ask for stays the same (Purpose::DefiningOperations).
  std::optional<Instant> redraw_from = {};
  // If set, these two fields limit that to the purpose with this name, and to one occasion.
  std::string purpose = {};
  std::optional<Occasion> occasion = {};

  // The latencies of each purpose, such as those of syncs, are all made longer or shorter by one
  // factor, by at most this many thousandths.
  int16_t stretch_max = 0;
  // A choice that a Restriction keeps also applies if its occasion has moved by up to this time.
  Duration tolerance = {};
};

// What a random choice decides, such as whether a frame is lost or how long a sync takes. Each
// module defines its own purposes, in the namespace `purposes`.
struct Purpose : Named<Purpose> {
  constexpr explicit Purpose(std::string_view text)
      : Named(text), number(static_cast<uint32_t>(hash())) {}
  // Creates a purpose with a given number, which must differ from those of all other purposes.
  // Numbers below 32 are taken.
  constexpr Purpose(std::string_view text, uint32_t key) : Named(text), number(key) {}
  // Returns this purpose, marked as deciding what a client asks for. No Variation changes that.
  constexpr Purpose DefiningOperations() const {
    Purpose marked = *this;
    marked.defines_operations = true;
    return marked;
  }

  uint32_t number;  // enters the seed of each choice, so stored seeds depend on it
  bool defines_operations = false;
};

// The purposes of the numbers that a node draws through Random, indexed by Draw. Occasion::stream
// is the node's actor id.
inline constexpr Purpose kPurposesOfDraws[] = {
    {"back-off", 20}, {"peer choice", 21}, {"sweep", 22}, {"client id", 23}, {"knob", 24}};
constexpr Purpose PurposeOf(Draw draw) { return kPurposesOfDraws[static_cast<size_t>(draw)]; }

// Creates distinct Occasions (keys of random choices) by numbering the choices that one stream
// makes at the same virtual time.
class Moments {
 public:
  Occasion Next(uint32_t stream, Instant now) {
    if (now != last_) {
      last_ = now;
      next_ = 0;
    }
    return {stream, now.ns, next_++};
  }

 private:
  Instant last_{-1};
  uint64_t next_ = 0;
};

// Limits the random choices of one purpose to the occasions in `kept`. On all other occasions every
// draw is 0 (RandomStream::Calm), so that, for example, no frame is lost.
struct Restriction {
  std::string purpose;         // the name of the Purpose
  std::vector<Occasion> kept;  // the occasions that stay random, in ascending order
};

class Decisions {
 public:
  // Creates the source of all random choices for the run with `seed`. Each draw is mixed into
  // `*hash`, which may be null and otherwise must outlive this object.
  Decisions(uint64_t seed, DeterminismHash* hash) : mixed_seed_(MixSeed(seed)), hash_(hash) {}
  Decisions(const Decisions&) = delete;
  Decisions& operator=(const Decisions&) = delete;

  // Returns the random stream for `purpose` on this occasion. Its draws are attributed to `actor`.
  // Equal arguments give equal choices.
  RandomStream At(const Purpose& purpose, const Occasion& occasion, ActorId actor = kWorld) {
    if (extras_) [[unlikely]]
      return Special(purpose, occasion, actor);
    return RandomStream(SeedOf(purpose.number, occasion), hash_, actor);
  }

  // From now on, choices of `restriction.purpose` are random only on the occasions that
  // `restriction` lists.
  void Restrict(const Restriction& restriction);
  // Applies `variation` to all further choices. `queue` tells their time, and must outlive them.
  void Vary(const Variation& variation, const EventQueue* queue);
  // Starts recording the occasions on which a random choice has an effect, that is, a result other
  // than that of RandomStream::Calm.
  void Record();
  // Returns the recorded occasions of each purpose that has been drawn for, in the order of the
  // names.
  std::vector<Restriction> made() const;

 private:
  uint64_t SeedOf(uint32_t purpose, const Occasion& occasion) const;
  RandomStream Special(const Purpose& purpose, const Occasion& occasion, ActorId actor);
  // Returns the seed of a choice under the restrictions and the variation; nullopt if it is calm.
  std::optional<uint64_t> SpecialSeedOf(const Purpose& purpose, const Occasion& occasion) const;

  // The run's seed after MixSeed. It is mixed before it is combined with a stream number, since
  // otherwise seed 16 with stream 1 would make the same choices as seed 17 with stream 0.
  const uint64_t mixed_seed_;
  DeterminismHash* const hash_;
  bool extras_ = false;  // whether At takes its slow path, after Restrict, Vary or Record
  bool recording_ = false;
  // Both maps are keyed by the hash of the purpose's name.
  std::map<uint64_t, std::vector<Occasion>> kept_;
  std::map<uint64_t, Restriction> made_;
  Variation variation_;
  const EventQueue* queue_ = nullptr;  // set by Vary
};

// The Random of a simulated node. It takes its numbers from the run's Decisions.
class SimRandom : public Random {
 public:
  // Creates the random source of `actor`, which is kept across the actor's restarts. `decisions`
  // and `queue` must outlive this object.
  SimRandom(Decisions* decisions, const EventQueue* queue, ActorId actor)
      : decisions_(decisions), queue_(queue), actor_(actor) {}
  uint64_t Next(Draw purpose) override;

 private:
  Decisions* const decisions_;
  const EventQueue* const queue_;
  const ActorId actor_;
  std::array<Moments, std::size(kPurposesOfDraws)> moments_;
};

}  // namespace paxsim

#endif  // PAXSIM_DECISIONS_H_
