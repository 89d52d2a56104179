// The protocol of one object on one replica, as one value: its log, the current read, the recovery
// of forgotten votes, and the waiting times.
//
// Pure: events come in through the methods. Each method puts into `step` what the host
// (core/replica) has to do, in this order. Every method copes with any message at any time: late,
// repeated, or from an earlier incarnation.
//
//   a read       StartRead, then MayRead after each step that made progress, until it is true
//   a write      MayPropose, then Propose; again if another value is chosen at that entry
//   recovery     StartRecovery, then Witness with each answer, until it is true
#ifndef PAXOSSTORE_CORE_REPLICA_PROTOCOL_OBJECT_PROTOCOL_H_
#define PAXOSSTORE_CORE_REPLICA_PROTOCOL_OBJECT_PROTOCOL_H_

#include <cstdint>
#include <optional>
#include <utility>

#include "core/base/rare.h"
#include "core/paxoslog/object_log.h"
#include "core/replica/message.h"
#include "core/replica/protocol/protocol_step.h"
#include "core/replica/protocol/read_round.h"
#include "core/replica/protocol/vote_recovery.h"

namespace paxosstore {

class ObjectProtocol {
 public:
  // The first waiting times. They grow with each repetition.
  struct Pace {
    Duration answer;   // before a message without an answer is sent again; doubles up to 16 times
    Duration backoff;  // after losing to another proposer; doubles up to 32 times
  };

  // `group` and `pace` must outlive this. The other arguments are as for ObjectLog.
  ObjectProtocol(const Group* group, const Pace* pace, LogState recovered, NodeId fixed_owner)
      : group_(group), pace_(pace), log_(group, std::move(recovered), fixed_owner) {}

  const ObjectLog& log() const { return log_; }
  Alarm alarm() const { return alarm_; }
  // How often this replica was preempted since an entry was chosen. It stops counting after a few.
  uint8_t conflicts() const { return conflicts_; }
  bool reading() const { return read_.has_value(); }
  // The number that the queries of the current read carry. REQUIRES: reading().
  uint64_t read_round() const { return read_->number; }
  bool asks_witnesses() const { return recovery_.has_value(); }
  bool idle() const {
    return !reading() && !asks_witnesses() && !log_.attempting() && alarm_ == Alarm::kNone;
  }

  // The whole state, except the waiting times, which affect no rule.
  void AppendTo(StateWords* words) const;

  // --- reading

  // Asks for the newest entry. `round` must be new. No answer is expected soon from the `silent`
  // replicas. `settles`: no request reads; the round only finishes a pending entry.
  void StartRead(uint64_t round, bool settles, ReplicaSet silent, ProtocolStep& step);
  // Whether the newest entry here was the newest of all replicas at some moment since StartRead. If
  // so, the read is over. REQUIRES: reading().
  bool MayRead(ProtocolStep& step);
  // At the end of the read that has just started, this replica repeats the promises of those that
  // have answered (membership/takeover.h).
  void TakeOverWithRead() { read_->takes_over = true; }
  // No request waits for the read any more.
  void AbandonRead() { read_.reset(); }

  // Answers the question of another replica.
  ReadReply Answer(const ReadQuery& query) const;

  // --- writing. REQUIRES: not log().recovering().

  // False: not now. A later step will report progress.
  bool MayPropose(ProtocolStep& step);
  // Tries to get `value` chosen at the pending entry, until some value is chosen there. REQUIRES:
  // MayPropose; for `unanimous`, also log().MayGoUnanimous().
  void Propose(ValuePtr value, ProtocolStep& step, bool unanimous = false);

  // --- events

  void Receive(NodeId from, const PaxosMessage& message, ProtocolStep& step);
  // An answer to a read, or to a question of a recovery, which has the same form.
  void Receive(NodeId from, const ReadReply& reply, ProtocolStep& step);
  // Another replica has reported a chosen entry with its value.
  void ReceiveChosen(const std::optional<SentChosen>& chosen, ProtocolStep& step);
  // As for ObjectLog.
  void LearnPending(ProtocolStep& step);
  void MarkDurable(EntryId entry, const AcceptorState& state, ProtocolStep& step);
  void SetDurable(const AcceptorState& state) { log_.SetDurable(state); }
  // As ObjectLog::RepeatPromise.
  void Promise(Ballot promised, ProtocolStep& step);
  EntryRecord ChosenMark() { return log_.ChosenMark(); }
  // The replica has begun a new generation: discards what it said before.
  void Disregard(ReplicaIndex replica);
  // The members have changed: asks the new ones whatever is open. Arguments as for the constructor.
  void Regroup(const Group* group, NodeId fixed_owner, ProtocolStep& step);
  // This replica does not hold the object any more: ends all that is open, until Regroup.
  void Retire(ProtocolStep& step);
  // The alarm went off. False if there was nothing left to do.
  bool OnAlarm(ProtocolStep& step);

  // --- recovering forgotten votes. REQUIRES: log().recovering().

  // Asks all replicas, unless this was done before. `make_do`: asks again, because the operator has
  // decided to use what is left of the object.
  void StartRecovery(uint64_t round, bool make_do, ProtocolStep& step);
  // Call this after Alarm::kRecovery. Gives up if no replica answers and no request waits.
  void AskAgain(uint64_t round, bool awaited, ProtocolStep& step);
  // `from` has answered. True if this replica may vote again.
  bool Witness(NodeId from, const ReadReply& reply, bool make_do, ProtocolStep& step);
  // The same for the answers so far. It is as if the last one had come now.
  bool TrustIfWitnessed(bool make_do, ProtocolStep& step);
  // This replica has never voted on the object.
  void Trust(ProtocolStep& step);
  // CHECKs what holds at the end of a turn: also that whoever waits for answers will ask again.
  void CheckInvariants() const;

 private:
  void Add(Effects&& fx, bool again, ProtocolStep& step);
  void OnChosen(ProtocolStep& step);
  void AskOthers(bool all, ReplicaSet silent, ProtocolStep& step);
  void RepeatPromises(ProtocolStep& step);
  void AskWitnesses(uint64_t round, ProtocolStep& step);
  void Set(Alarm alarm, Wait wait, ProtocolStep& step);
  void StopAlarm(ProtocolStep& step);
  Wait ForAnswer() const;
  Wait Backoff() const;

  const Group* group_;
  const Pace* pace_;
  ObjectLog log_;
  std::optional<ReadRound> read_;
  Rare<VoteRecovery> recovery_;
  Alarm alarm_ = Alarm::kNone;
  uint8_t resends_ = 0;     // of the current attempt or round, for doubling the wait
  uint8_t conflicts_ = 0;   // since an entry was chosen, for doubling the wait
  bool held_back_ = false;  // has waited once for another replica's pending value
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_PROTOCOL_OBJECT_PROTOCOL_H_
