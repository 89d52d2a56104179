// The output of one step of an object's Paxos protocol: the I/O and timer changes that its caller
// must perform.
#ifndef PAXOSSTORE_CORE_REPLICA_PROTOCOL_PROTOCOL_STEP_H_
#define PAXOSSTORE_CORE_REPLICA_PROTOCOL_PROTOCOL_STEP_H_

#include <cstdint>
#include <string_view>
#include <variant>

#include "absl/container/inlined_vector.h"
#include "core/paxoslog/object_log.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// The purpose of an object's single timer.
enum class Alarm : uint8_t {
  kNone,
  // No answer arrived in time: resend the proposal or the read query.
  kResend,
  // A higher ballot preempted the proposal, and the backoff is over: propose at a new ballot.
  kRetry,
  // Stop waiting for another replica's proposal, and propose.
  kHoldBack,
  // A read is blocked by an undecided entry: run a ballot without a value of its own to decide it.
  kTrial,
  // Ask the other replicas again about votes that this one may have forgotten.
  kRecovery,
  // An attempt that needs all three votes still lacks one: fall back to a prepare.
  kThirdVote,
};

struct Wait {
  enum class Kind : uint8_t {
    // Waits the usual response time of the replicas asked, before the others are asked too.
    kHedge,
    // Waits for an answer before the message is assumed lost.
    kAnswer,
    // Waits for a competing proposer. The host randomises this, so that the two do not collide
    // again.
    kBackoff,
    // Waits for the last vote of an attempt that needs all three, based on how long the first two
    // took.
    kThirdVote,
  };
  Kind kind = Kind::kHedge;
  Duration mean;
};

// Returns the time that a slow disk needs to write this many bytes.
inline Duration TimeToWrite(uint64_t bytes) {
  return Nanoseconds(50) * static_cast<int64_t>(bytes);
}

struct ProtocolStep {
  struct Send {
    NodeId to;
    PaxosMessage message;
    // True if this is a resend, so that an earlier copy of the message may still be in transit.
    bool again = false;
  };
  struct Ask {
    ReplicaSet whom;
    uint64_t round = 0;
    // True if the query belongs to a consistent read. Later reads then avoid a replica that answers
    // it late.
    bool for_read = false;
  };
  // Starts the object's timer, replacing any earlier one.
  struct SetAlarm {
    Alarm alarm;
    Wait wait;
  };
  struct StopAlarm {};
  using Action = std::variant<Effects::Write, Send, Ask, SetAlarm, StopAlarm>;

  // The writes, sends and timer changes that the host must perform, in this order.
  absl::InlinedVector<Action, 4> actions;
  // True if this step has learned of a newer chosen entry.
  bool chosen = false;
  // True if the other replicas should soon be notified that the newest entry is chosen.
  bool notice = false;
  // True if a waiting read or proposal may be able to proceed now.
  bool progress = false;
  // True if an attempt that skipped the prepare has fallen back to a prepare.
  bool fell_back = false;
  // True if a newer chosen entry was learned from another replica's read reply.
  bool caught_up = false;
};

// Returns what a replica does when the alarm fires, as a verb phrase.
constexpr std::string_view ToString(Alarm alarm) {
  switch (alarm) {
    case Alarm::kResend:
      return "resend";
    case Alarm::kRetry:
      return "retry at a higher ballot";
    case Alarm::kHoldBack:
      return "propose after its rival";
    case Alarm::kTrial:
      return "settle the pending entry";
    case Alarm::kRecovery:
      return "ask the witnesses again";
    case Alarm::kThirdVote:
      return "do without the third vote";
    case Alarm::kNone:
      break;
  }
  return "do nothing";
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_PROTOCOL_PROTOCOL_STEP_H_
