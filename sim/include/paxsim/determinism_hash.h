// The hash that proves determinism. It is a rolling 64-bit hash over everything that decides a run,
// in order: virtual time, event kind, actor, random draw. Equal seeds give equal hashes in any
// process, build type or address layout.
//
// It can also keep a compact log of everything that was mixed in, at some cost. With the logs of
// two runs, the first difference can be named (`paxsim run --check-determinism`).
#ifndef PAXSIM_DETERMINISM_HASH_H_
#define PAXSIM_DETERMINISM_HASH_H_

#include <paxsim/runtime/ids.h>
#include <paxsim/runtime/time.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"

namespace paxsim {

// The kind of a simulator event, or of another item that is mixed into the DeterminismHash.
enum class EventKind : uint8_t {
  kPost,    // work posted with Executor::Post runs
  kTimer,   // a timer set with Executor::After fires
  kFrame,   // a message arrives
  kSync,    // a disk completes a sync or an asynchronous read
  kClient,  // a simulated client acts
  kFault,   // a fault begins or ends
  kWorld,   // any other event that the simulator itself schedules
  kDraw,    // not an event: a random number was drawn
  kNote,    // not an event: something else to compare, such as the digest of a disk
};
std::string_view ToString(EventKind kind);

// Identifies an actor: the owner of events and random draws, such as one shard of one node, a
// client or a fault injector. EventQueue::AddActor numbers actors from 1. Actor 0 is the simulator
// itself, which is never killed.
using ActorId = TypedId<struct ActorTag, uint32_t>;
inline constexpr ActorId kWorld{0};

class DeterminismHash {
 public:
  // Mixes in an event that is about to run.
  void MixEvent(Instant at, EventKind kind, ActorId actor) {
    now_ = at;
    Mix(kind, actor, 0);
  }
  // Mixes in the `bits` that `actor` has just drawn.
  void MixDraw(ActorId actor, uint64_t bits) { Mix(EventKind::kDraw, actor, bits); }
  // Mixes in an extra value, such as a disk digest, that must be equal in runs with the same seed.
  void MixNote(ActorId actor, uint64_t value) { Mix(EventKind::kNote, actor, value); }
  // Mixes in bytes that `actor` writes or sends. This has an effect only after CoverContents.
  void MixContents(ActorId actor, std::string_view bytes, uint64_t offset = 0);
  void CoverContents() { covers_contents_ = true; }
  bool covers_contents() const { return covers_contents_; }

  uint64_t value() const { return value_; }
  uint64_t items() const { return items_; }

  // Starts logging every item that is mixed into the hash (about 6 bytes per event, 15 per draw).
  // REQUIRES: nothing was mixed in yet.
  void StartRecording();
  bool recording() const { return recording_; }
  // Returns the binary log of all items that were mixed in since StartRecording. FirstDifference
  // compares two such logs, which may come from different processes.
  const std::string& log() const { return log_; }

 private:
  void Mix(EventKind kind, ActorId actor, uint64_t value) {
    // Each field is multiplied separately, so that equal changes of two fields cannot cancel each
    // other.
    uint64_t h = (value_ ^ static_cast<uint64_t>(now_.ns)) * 0x9E3779B97F4A7C15ull;
    h ^= (static_cast<uint64_t>(kind) << 32 | actor.value()) + (h >> 29);
    h = (h ^ value) * 0xD6E8FEB86659FD93ull;
    value_ = (h << 31) | (h >> 33);
    ++items_;
    if (recording_) Record(kind, actor, value);
  }
  void Record(EventKind kind, ActorId actor, uint64_t value);

  Instant now_;
  uint64_t value_ = 0x243F6A8885A308D3ull;
  uint64_t items_ = 0;
  bool covers_contents_ = false;
  bool recording_ = false;
  Instant recorded_at_;
  std::string log_;
};

// Describes the first item in which the logs of two runs differ: its index and both sides (time,
// kind, actor, value), with the last equal event before it. Returns nullopt if the logs are equal.
// `name_of` names an actor. A damaged log counts as a difference.
std::optional<std::string> FirstDifference(std::string_view log_a, std::string_view log_b,
                                           absl::FunctionRef<std::string(ActorId)> name_of);

}  // namespace paxsim

#endif  // PAXSIM_DETERMINISM_HASH_H_
