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

// The purpose of a choice.
enum class Purpose : uint8_t {
  // Choices about a frame; the stream is its link.
  kLoss,
  kDuplicate,
  kDelay,
  kReorder,
  kCorrupt,
  // Choices about a disk; the stream is its actor.
  kSyncTime,
  kCrashNames,
  kCrashPages,
  kFailedSync,
  kDiskRead,    // whether a read fails, or returns the bytes of another place
  kStrayWrite,  // where the write lands, or after how many bytes the disk is full
  kRot,
  // Choices of a client; the stream is its actor, the occasion one of its operations and attempts.
  kThink,
  kCommand,
  kNode,
  kAbandon,
  kRetryPause,
  kClientLoss,
  kClientDelay,
  // Whether a buggify point fires; the stream is an actor and the point.
  kBuggify,
  // Draws of a node: kNodeDraw + Draw; the stream is its actor.
  kNodeDraw,
};
inline constexpr size_t kPurposes =
    static_cast<size_t>(Purpose::kNodeDraw) + static_cast<size_t>(Draw::kKnob) + 1;
constexpr Purpose PurposeOf(Draw draw) {
  return static_cast<Purpose>(static_cast<size_t>(Purpose::kNodeDraw) + static_cast<size_t>(draw));
}
// "loss", "sync time" ...
std::string_view ToString(Purpose purpose);
std::optional<Purpose> FindPurpose(std::string_view name);

// Numbers the occasions of one stream at the same instant.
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

// Limits the random choices of one purpose to the occasions in `kept`. On all other occasions the
// choice has its calm result (RandomStream::Calm).
struct Restriction {
  Purpose purpose;
  std::vector<Occasion> kept;  // ascending
};

class Decisions {
 public:
  // Mixes each draw into `*hash`, which must outlive this object. `hash` may be null.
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

  void Restrict(const Restriction& restriction);
  // Starts recording the occasions on which the result is not calm; made() returns them.
  void Record();
  const std::vector<Occasion>& made(Purpose purpose) const {
    return made_[static_cast<size_t>(purpose)];
  }

 private:
  uint64_t SeedOf(Purpose purpose, const Occasion& occasion) const;
  RandomStream Special(Purpose purpose, const Occasion& occasion, ActorId actor);

  // The seed is mixed before it is combined with a stream number. Otherwise seed 16 with stream 1
  // would make the same choices as seed 17 with stream 0.
  const uint64_t mixed_seed_;
  DeterminismHash* const hash_;
  bool extras_ = false;  // whether Restrict or Record has been called
  bool recording_ = false;
  std::array<std::optional<std::vector<Occasion>>, kPurposes> kept_;
  std::array<std::vector<Occasion>, kPurposes> made_;
};

// The random numbers of a node.
class SimRandom : public Random {
 public:
  // `decisions` and `queue` must outlive this; one object serves all lives of the actor.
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
