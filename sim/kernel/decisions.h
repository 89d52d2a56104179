// Every random choice of a run, as data: a pure function of the run's seed and of the occasion of
// the choice. A choice does not depend on earlier draws.
//
// So an additional message does not change the fate of others, removing a fault leaves the other
// faults as they were, and a stored failure survives harmless changes of the code. Choices can also
// be listed, replaced one by one, and stored. This is how failures are shrunk.
#ifndef PAXOSSTORE_SIM_KERNEL_DECISIONS_H_
#define PAXOSSTORE_SIM_KERNEL_DECISIONS_H_

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/runtime/random.h"
#include "core/runtime/time.h"
#include "sim/kernel/determinism_hash.h"
#include "sim/kernel/event_queue.h"
#include "sim/kernel/sim_random.h"

namespace paxosstore::sim {

// What a random choice decides, such as whether a frame is lost or how long a sync takes.
enum class Purpose : uint8_t {
  // Choices about a network frame. Occasion::stream identifies the frame's link.
  kLoss,
  kDuplicate,
  kDelay,
  kReorder,
  kCorrupt,
  // Choices about a disk. Occasion::stream is the disk's actor id.
  kSyncTime,
  kCrashNames,
  kCrashPages,
  kFailedSync,
  kDiskRead,    // whether a read fails, or returns the bytes of another place
  kStrayWrite,  // where a misdirected write lands, or after how many bytes a disk is full
  kRot,
  // Choices of a client. Occasion::stream is the client's actor id, and the rest of the Occasion
  // identifies the operation and the attempt.
  kThink,
  kCommand,
  kNode,
  kAbandon,
  kRetryPause,
  kClientLoss,
  kClientDelay,
  // Whether a buggify point (a place where the code may make a rare but legal choice) fires.
  // Occasion::stream identifies the actor and the point.
  kBuggify,
  // The first of the purposes for a node's own random numbers. Each value of Draw has the purpose
  // kNodeDraw + value. Occasion::stream is the node's actor id.
  kNodeDraw,
};
inline constexpr size_t kPurposes =
    static_cast<size_t>(Purpose::kNodeDraw) + static_cast<size_t>(Draw::kKnob) + 1;
constexpr Purpose PurposeOf(Draw draw) {
  return static_cast<Purpose>(static_cast<size_t>(Purpose::kNodeDraw) + static_cast<size_t>(draw));
}
// Returns the name of the purpose, such as "loss" or "sync time".
std::string_view ToString(Purpose purpose);
std::optional<Purpose> FindPurpose(std::string_view name);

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
  Purpose purpose;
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
  RandomStream At(Purpose purpose, const Occasion& occasion, ActorId actor = kWorld) {
    if (extras_) [[unlikely]]
      return Special(purpose, occasion, actor);
    return RandomStream(SeedOf(purpose, occasion), hash_, actor);
  }

  // From now on, choices of `restriction.purpose` are random only on the occasions that
  // `restriction` lists.
  void Restrict(const Restriction& restriction);
  // Starts recording the occasions on which a random choice has an effect, that is, a result other
  // than that of RandomStream::Calm. made() returns these occasions.
  void Record();
  const std::vector<Occasion>& made(Purpose purpose) const {
    return made_[static_cast<size_t>(purpose)];
  }

 private:
  uint64_t SeedOf(Purpose purpose, const Occasion& occasion) const;
  RandomStream Special(Purpose purpose, const Occasion& occasion, ActorId actor);

  // The run's seed after MixSeed. It is mixed before it is combined with a stream number, since
  // otherwise seed 16 with stream 1 would make the same choices as seed 17 with stream 0.
  const uint64_t mixed_seed_;
  DeterminismHash* const hash_;
  bool extras_ = false;  // whether Restrict or Record was called, so At takes its slow path
  bool recording_ = false;
  std::array<std::optional<std::vector<Occasion>>, kPurposes> kept_;
  std::array<std::vector<Occasion>, kPurposes> made_;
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
  std::array<Moments, static_cast<size_t>(Draw::kKnob) + 1> moments_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_KERNEL_DECISIONS_H_
