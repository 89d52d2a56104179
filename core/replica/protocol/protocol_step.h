// What a step of an object's protocol asks its host to do.
#ifndef PAXOSSTORE_CORE_REPLICA_PROTOCOL_PROTOCOL_STEP_H_
#define PAXOSSTORE_CORE_REPLICA_PROTOCOL_PROTOCOL_STEP_H_

#include <cstdint>
#include <variant>

#include "absl/container/inlined_vector.h"
#include "core/paxoslog/object_log.h"
#include "core/runtime/time.h"

namespace paxosstore {

// The purpose of an object's single timer.
enum class Alarm : uint8_t {
  kNone,
  kResend,     // no answer arrived: send or ask again
  kRetry,      // preempted: propose at a higher ballot
  kHoldBack,   // another replica's proposal has had enough time: propose
  kTrial,      // a read has waited long enough for a pending entry: finish it
  kRecovery,   // ask again about forgotten votes
  kThirdVote,  // a unanimous attempt has waited long enough: prepare
};

struct Wait {
  enum class Kind : uint8_t {
    kHedge,    // for an answer that others can give too: the host knows how long they usually take
    kAnswer,   // for an answer that may have been lost
    kBackoff,  // for a competing proposer; randomise this, so that the two do not collide again
    kThirdVote,  // for the slowest replica: the host knows how long the others took
  };
  Kind kind = Kind::kHedge;
  Duration mean;
};

// What a slow disk needs for so many bytes.
inline Duration TimeToWrite(uint64_t bytes) {
  return Nanoseconds(50) * static_cast<int64_t>(bytes);
}

struct ProtocolStep {
  struct Send {
    NodeId to;
    PaxosMessage message;
    bool again = false;  // the message was sent before and may still be in transit
  };
  struct Ask {
    ReplicaSet whom;
    uint64_t round = 0;
    bool for_read = false;  // a replica that does not answer soon is left out next time
  };
  struct SetAlarm {  // replaces an earlier alarm
    Alarm alarm;
    Wait wait;
  };
  struct StopAlarm {};
  using Action = std::variant<Effects::Write, Send, Ask, SetAlarm, StopAlarm>;

  absl::InlinedVector<Action, 4> actions;  // carry these out in this order
  bool chosen = false;                     // there is a newer entry
  bool notice = false;                     // tell the others soon that it is chosen
  bool progress = false;                   // a waiting read or proposal may be possible now
  bool fell_back = false;  // an attempt without a prepare has become an ordinary one
  bool caught_up = false;  // the newer entry came in an answer of another replica
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_PROTOCOL_PROTOCOL_STEP_H_
