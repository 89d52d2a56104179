// The protocol of one object on one replica, as one value: its log, the current read, the recovery
// of forgotten votes, and the waiting times.
//
// The class does no I/O: events come in through the methods. Each method puts into `step` what the
// host (core/replica) has to do, in this order. Every method copes with any message at any time:
// late, repeated, or from an earlier incarnation.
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
#include "core/messages/message.h"
#include "core/paxoslog/object_log.h"
#include "core/replica/protocol/protocol_step.h"
#include "core/replica/protocol/read_round.h"
#include "core/replica/protocol/vote_recovery.h"

namespace paxosstore {

// Returns the fewest other replicas that confirm a read together with this one, leaving out the
// `silent` ones; nullopt if the rest is no quorum.
std::optional<ReplicaSet> FewestToAsk(const Group& group, ReplicaSet silent);

class ObjectProtocol {
 public:
  // The initial delays before a resend and before a retried proposal. They grow with each
  // repetition.
  struct Pace {
    // The initial delay before an unanswered message is resent. It doubles up to 16 times this
    // value.
    Duration answer;
    // The initial delay before a proposal that lost to another proposer is retried. It doubles up
    // to 256 times this value.
    Duration backoff;
  };

  // Creates the protocol of an object from `recovered`, its state as loaded from the store. `group`
  // (the object's replicas) and `pace` must outlive it. `fixed_owner` is the replica that may skip
  // the prepare while the object has never been written; NodeId(0) if no replica may.
  ObjectProtocol(const Group* group, const Pace* pace, LogState recovered, NodeId fixed_owner)
      : group_(group), pace_(pace), log_(group, std::move(recovered), fixed_owner) {}

  const ObjectLog& log() const { return log_; }
  Alarm alarm() const { return alarm_; }
  // Returns how often a higher ballot has preempted this replica's proposals since an entry was
  // last chosen. The count saturates at 8.
  uint8_t conflicts() const { return conflicts_; }
  bool reading() const { return read_.has_value(); }
  // Returns the number that matches replies to the queries of the current read. REQUIRES:
  // reading().
  uint64_t read_round() const { return read_->number; }
  // Returns whether this replica is querying the others about votes that it may have forgotten.
  bool asks_witnesses() const { return recovery_.has_value(); }
  bool idle() const {
    return !reading() && !asks_witnesses() && !log_.attempting() && alarm_ == Alarm::kNone;
  }

  // Appends a canonical encoding of the protocol state to `words`, so that two states can be
  // compared. Omits the retry delays, which affect no protocol rule.
  void AppendTo(StateWords* words) const;

  // --- reading

  // Starts a consistent read by asking other replicas for their newest entry. `round` is a number
  // never used before, which matches replies to this read. The `silent` replicas are unresponsive,
  // and are skipped at first if a quorum remains. If `settles` is set, the read serves no request
  // and only finishes an undecided entry.
  void StartRead(uint64_t round, bool settles, ReplicaSet silent, ProtocolStep& step);
  // Returns whether the current read may be answered from the local state, because a quorum has
  // confirmed that this replica's newest entry was the newest anywhere at some moment since
  // StartRead. If so, the read ends. REQUIRES: reading().
  bool MayRead(ProtocolStep& step);
  // Marks the read that has just started as part of the state transfer after a membership change.
  // When it ends, this replica adopts the highest promise that the replies report for the next
  // entry.
  void TakeOverWithRead() { read_->takes_over = true; }
  // Cancels the current read, because no request waits for it any more.
  void AbandonRead() { read_.reset(); }

  // Answers the read query of another replica.
  ReadReply Answer(const ReadQuery& query) const;

  // --- writing. REQUIRES: not log().recovering().

  // Returns whether Propose may be called now. It is false while this replica is already running a
  // ballot to decide the next entry, and briefly while another replica's value is undecided there.
  // When it is worth calling again, a later step sets ProtocolStep::progress.
  bool MayPropose(ProtocolStep& step);
  // Tries to get `value` chosen at the entry after the newest chosen one, until some value is
  // chosen there. With `unanimous` it skips the prepare but needs the votes of all three replicas.
  // REQUIRES: MayPropose; for `unanimous`, also log().MayGoUnanimous().
  void Propose(ValuePtr value, ProtocolStep& step, bool unanimous = false);

  // --- taking the place of a row (core/paxoslog/row.h)

  // Continues where the row has stopped. Call it before any other method that changes the protocol.
  void Resume(const RowHistory& history) { log_.Resume(history); }
  // Continues the read `round`, whose queries have left in a bundle.
  void ResumeRead(uint64_t round, bool all_asked);
  // Sets the alarm that repeats the resumed attempt or read after `delay`.
  void ResendIn(Duration delay, ProtocolStep& step) {
    Set(Alarm::kResend, {Wait::Kind::kAnswer, delay}, step);
  }

  // --- events

  void Receive(NodeId from, const PaxosMessage& message, ProtocolStep& step);
  // Handles the reply to a read query or to a recovery query; both have the same form.
  void Receive(NodeId from, const ReadReply& reply, ProtocolStep& step);
  // Learns a chosen entry that another replica has reported. Does nothing if `chosen` is empty or
  // not newer than the local log.
  void ReceiveChosen(const std::optional<SentChosen>& chosen, ProtocolStep& step);
  // Marks as chosen the value that this replica has accepted at the entry after its newest chosen
  // one. REQUIRES: log().HoldsPendingValue().
  void LearnPending(ProtocolStep& step);
  // Reports that the acceptor state `state` of `entry` has reached the disk.
  void MarkDurable(EntryId entry, const AcceptorState& state, ProtocolStep& step);
  // Declares that the acceptor state given to the constructor is not fully on disk yet, and that
  // only `state` is. Call it before any other method that changes the protocol.
  void SetDurable(const AcceptorState& state) { log_.SetDurable(state); }
  // Promises the ballot `promised` at the next entry, unless this replica's promise is higher.
  void Promise(Ballot promised, ProtocolStep& step);
  // Returns the record that tells the store that the newest entry is chosen, and clears
  // log().needs_mark(). REQUIRES: log().needs_mark().
  EntryRecord ChosenMark() { return log_.ChosenMark(); }
  // Discards the promises and votes that `replica` has reported for this object, because it has
  // lost data and may have forgotten them.
  void Disregard(ReplicaIndex replica);
  // Switches to the replicas of `group` after a membership change, and resends all open queries to
  // them. `fixed_owner` may skip the prepare while the object has never been written.
  void Regroup(const Group* group, NodeId fixed_owner, ProtocolStep& step);
  // Cancels all activity until the next Regroup, because this replica no longer holds the object.
  void Retire(ProtocolStep& step);
  // Handles the expiry of the object's timer by resending, retrying or resuming, as alarm() says.
  // Returns false if there was nothing left to do.
  bool OnAlarm(ProtocolStep& step);

  // --- recovering forgotten votes. REQUIRES: log().recovering().

  // Starts or restarts the recovery of forgotten votes by querying all other replicas; `round`
  // identifies the queries. `forced` means that the operator accepts a possible loss of data.
  void StartRecovery(uint64_t round, bool forced, ProtocolStep& step);
  // Repeats the queries about forgotten votes under the same number, so that late replies still
  // count; call it when Alarm::kRecovery expires. Gives up after several attempts, unless `awaited`
  // says that a request waits for the object.
  void AskAgain(bool awaited, ProtocolStep& step);
  // Records the reply of `from` to a query about votes that this replica may have forgotten.
  // Returns true if this replica may vote again. `forced` means that the operator accepts a
  // possible loss of data.
  bool Witness(NodeId from, const ReadReply& reply, bool forced, ProtocolStep& step);
  // Ends the recovery of forgotten votes and returns true if the replies so far allow this replica
  // to vote again. `forced` means that the operator accepts a possible loss of data.
  bool TrustIfWitnessed(bool forced, ProtocolStep& step);
  // Lets this replica vote again without asking the others. Call it only if this replica has never
  // voted on the object.
  void Trust(ProtocolStep& step);
  // CHECKs the invariants that hold after each event. In particular, an alarm is set whenever
  // answers are awaited.
  void CheckInvariants() const;

 private:
  void Add(Effects&& fx, bool again, ProtocolStep& step);
  void OnChosen(ProtocolStep& step);
  void AskOthers(bool all, ReplicaSet silent, ProtocolStep& step);
  void RepeatPromises(ProtocolStep& step);
  void AskWitnesses(ProtocolStep& step);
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
  // How often the current proposal or query was resent. Each resend doubles the next delay.
  uint8_t resends_ = 0;
  // How often a higher ballot has preempted this replica since an entry was last chosen. Each time
  // doubles the backoff.
  uint8_t conflicts_ = 0;
  // True if this replica has already delayed its proposal once for another replica's pending value.
  bool held_back_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_PROTOCOL_OBJECT_PROTOCOL_H_
