// The PaxosLog of one object on one replica: entries 1, 2, 3 ... It holds only the newest chosen
// entry and the pending one after it (PaxosLog-as-value). Pure: inputs are method calls, outputs go
// into Effects, which the host (core/replica) carries out. The log decides who is told what, and
// when the fast path may be used.
//
// Invariants:
// - The pending entry is chosen+1. A log opens an entry only when the one before is chosen.
// - No message in Effects reveals own state that is not durable. An accept request leaves earlier,
//   but does not count as a vote of its sender.
// - A recovering replica (LogState::recovering) only learns: it promises, accepts and proposes
//   nothing.
// - A round-0 ballot is used at most once per entry over all incarnations. The right to use it is
//   kept in memory only: from the moment when this incarnation sees its own proposal chosen at
//   entry i until it issues i+1.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_OBJECT_LOG_H_
#define PAXOSSTORE_CORE_PAXOSLOG_OBJECT_LOG_H_

#include <array>
#include <optional>
#include <utility>

#include "absl/container/inlined_vector.h"
#include "core/base/ids.h"
#include "core/paxos/group.h"
#include "core/paxos/instance.h"
#include "core/paxos/paxos_message.h"
#include "core/paxos/state_words.h"
#include "core/paxoslog/entry_store.h"

namespace paxosstore {

// What the host has to do after a step. Records and messages have an empty object name, which the
// host fills in.
struct Effects {
  // Write these records in this order. When the record of a pending entry is durable, pass its
  // `state` to MarkDurable.
  struct Write {
    EntryRecord record;
    std::optional<AcceptorState> state;
  };
  absl::InlinedVector<Write, 1> writes;
  absl::InlinedVector<std::pair<NodeId, PaxosMessage>, 2> sends;
  // The version has increased.
  bool chosen = false;
  // This replica found the newest entry chosen by counting votes. The host should soon tell the
  // others, with MakeNotice.
  bool notice = false;
  // The own attempt cannot succeed at its ballot any more. Call Retry after a back-off, unless an
  // entry is chosen first.
  bool preempted = false;
  // The own attempt had no prepare and cannot count on enough votes. A prepare has begun.
  bool fell_back = false;
  // The own unanimous attempt lacks only one vote of another replica. Call Retry if that is late.
  bool lacks_third = false;
  // A trial round found that nothing was accepted at the pending entry. So the newest chosen entry
  // was current at some moment since the round began.
  bool trial_clear = false;
};

class ObjectLog {
 public:
  // `recovered` is the state in the store. `fixed_owner` is the replica that may use the fast path
  // while IsUnwritten(), because all replicas are certain to agree on it; NodeId(0) if there is
  // none.
  ObjectLog(const Group* group, LogState recovered, NodeId fixed_owner);

  const Group& group() const { return *group_; }
  EntryId chosen() const { return chosen_; }
  const ValuePtr& chosen_value() const { return chosen_value_; }
  EntryId pending_entry() const { return chosen_.Next(); }
  const Instance& pending() const { return pending_; }
  // Whether the object was never written, or has not been written since a skip value. No proposal
  // gives a replica the next entry then, so it belongs to the fixed owner.
  bool IsUnwritten() const { return chosen_value_ == nullptr || chosen_value_->skips(); }
  // Whether this replica holds an accepted value at the pending entry.
  bool HoldsPendingValue() const { return !pending_.actual().accepted.IsNone(); }
  bool attempting() const { return attempt_.has_value(); }
  // The ballot of the current attempt; none if there is no attempt.
  Ballot attempt_ballot() const { return attempting() ? attempt_->ballot : Ballot(); }
  // The size in bytes of the largest value that is known to compete for the pending entry.
  uint64_t PendingBytes() const;
  // This replica may have forgotten a vote at the pending entry or later.
  bool recovering() const { return recovering_; }
  // Returns true if other replicas may rely on this replica's durable state. A replica that has
  // lost its votes ends its recovery by repeating the highest promise of the others, and this stays
  // false until that promise is durable.
  bool vouches() const { return !recovering_ && !repeats_promise_; }
  // False while an attempt with a value is running, the own value or an adopted one.
  bool MayPropose() const {
    return !attempt_.has_value() || (attempt_->value == nullptr && !attempt_->voted);
  }
  // Whether the next proposal can take the fast path.
  bool MayGoFast() const;
  // Whether it can take the unanimous path.
  bool MayGoUnanimous() const { return !attempting() && pending_.MayIssueUnanimousAccept(); }
  // A ballot at which the newest entry was chosen; none if that is not known.
  Ballot chosen_ballot() const { return chosen_ballot_; }
  // The store does not know yet that the newest entry is chosen. Write ChosenMark() at some time,
  // so that it is known after a restart.
  bool needs_mark() const { return store_is_behind_; }

  // Ends recovering: if this replica promises `promised` (possibly none) at the pending entry now,
  // no forgotten vote matters any more. REQUIRES: recovering().
  void Trust(Ballot promised, Effects& fx);
  // The replica has begun a new generation: discards what it said before.
  void Disregard(ReplicaIndex replica);
  // The members have changed. The own votes stay; the others have to tell theirs again. The
  // arguments are as for the constructor.
  void Regroup(const Group* group, NodeId fixed_owner, Effects& fx);
  // This replica does not hold the object any more: it gives up its attempt, and answers nobody.
  void Retire();
  // Makes the promise of another replica at the pending entry its own, unless that is higher.
  // REQUIRES: not recovering().
  void RepeatPromise(Ballot promised, Effects& fx);

  // Tries to get `value` chosen at the pending entry. Another value may be chosen instead: compare
  // the ids. REQUIRES: MayPropose() and not recovering(), as for StartTrial. Uses the promises of a
  // running trial.
  void Propose(ValuePtr value, Effects& fx);
  // The same at a unanimous ballot. REQUIRES: MayGoUnanimous() and not recovering().
  void ProposeUnanimous(ValuePtr value, Effects& fx);
  // Finishes a pending value, without a value of its own. REQUIRES: !attempting().
  void StartTrial(Effects& fx);
  // Starts a new prepare at a higher ballot, with the same value. REQUIRES: attempting().
  void Retry(Effects& fx);
  // Sends the attempt's message again to the replicas that have not answered. Starts again if it
  // was preempted. The attempt becomes preempted instead if any replica is known to have promised a
  // higher ballot. REQUIRES: attempting().
  void Resend(Effects& fx);

  void Receive(NodeId from, const PaxosMessage& message, Effects& fx);
  // `state` is the state of `entry` at `from`, reported for a read.
  void ReceiveReport(NodeId from, EntryId entry, const SentState& state, Effects& fx);
  // Another replica reports `chosen`. False if it is newer than the own entry, but its value was
  // left out and is not held here.
  bool ReceiveChosen(const SentChosen& chosen, Effects& fx);
  // The value held as pending is known to be chosen, from another source. REQUIRES:
  // HoldsPendingValue().
  void LearnPending(Effects& fx);
  void MarkDurable(EntryId entry, const AcceptorState& state, Effects& fx);
  // Of the pending state given to the constructor, only this is durable so far. Call it before any
  // other step.
  void SetDurable(const AcceptorState& state) {
    pending_ = Instance(group_, pending_.actual(), &state);
  }
  // Continues where the object's row has stopped. Call it before any other step.
  void Resume(const RowHistory& history);

  // "Entry chosen() is chosen". `with_value` is for a receiver that may not hold the value.
  // REQUIRES: chosen() > 0.
  PaxosMessage MakeNotice(bool with_value) const;
  // "This is my newest entry". A receiver that is ahead answers with its newer one.
  PaxosMessage MakeStatus() const;
  // Also clears needs_mark(). REQUIRES: needs_mark().
  EntryRecord ChosenMark();

  // CHECKs what holds between any two steps.
  void CheckInvariants() const;
  void AppendTo(StateWords* words) const;

 private:
  // The current attempt of this replica at the pending entry.
  struct Attempt {
    Ballot ballot;
    ValuePtr value;      // null: a trial
    bool sent = false;   // the prepare has left, or the fast accept that had to be durable first
    bool voted = false;  // issued its accept
    bool durable_first = false;  // the accept must be durable before it is sent (entry 1)
    bool preempted = false;      // already reported
    bool lacks_third = false;    // likewise
  };

  // Does everything that the new state allows: learn, accept, give way, answer.
  void Continue(Effects& fx);
  void Learn(EntryId entry, ValuePtr value, Ballot ballot, Effects& fx);
  void LearnByCounting(const ChosenValue& chosen, Effects& fx);
  bool HoldsAsPending(EntryId entry, const Value& value) const;
  void CheckOwnsPending(const Value& value) const;
  void BeginPrepare(Ballot ballot, Effects& fx);
  void IssueAccept(Ballot ballot, ValuePtr value, Effects& fx);
  void TryAccept(Effects& fx);
  void CheckPreempted(Effects& fx);
  void CheckVotesSplit(Effects& fx);
  void FallBack(Effects& fx);
  void PersistPending(EntryRecord::Kind kind, Effects& fx);
  void Broadcast(Effects& fx);
  void AnswerOwed(Effects& fx);
  // All messages leave here. CHECKs that none tells more than the disk holds.
  void Send(NodeId to, PaxosMessage message, Effects& fx) const;
  void AnswerFrom(NodeId from, const PaxosMessage& message, Effects& fx);
  void MergePending(NodeId from, const PaxosMessage& message, Effects& fx);
  PaxosMessage MakeMessage(ReplicaIndex to) const;
  SentState Sent(const AcceptorState& state, ReplicaIndex to) const;
  bool OwesAnswer(ReplicaIndex to, const SentState& their_view) const;

  // Only planted bugs call these functions.
  void TakeWrittenForDurable(const AcceptorState& before);
  const AcceptorState& NewestTakenForDurable(const AcceptorState& synced) const;
  void TakePendingForChosen();
  void RememberFastRight();
  bool PromiseAtChosen(NodeId from, const PaxosMessage& message, Effects& fx);

  const Group* group_;
  NodeId fixed_owner_;
  EntryId chosen_;
  ValuePtr chosen_value_;
  Ballot chosen_ballot_;          // a ballot at which it was chosen; none if not known
  bool store_is_behind_ = false;  // the store still holds the chosen entry as pending
  bool fast_right_ = false;
  bool recovering_ = false;
  bool repeats_promise_ = false;  // Trust has written a promise that is not durable yet.
  Instance pending_;
  std::optional<Attempt> attempt_;
  std::array<bool, kReplicasMax> owed_{};  // replicas that get an answer when the own state is
                                           // durable
  // The ballot whose value the replica held, by its latest message: as its own, or as ours.
  std::array<Ballot, kReplicasMax> holds_{};
};

// Returns what the store holds of the object once all its writes are done.
inline LogState StateOf(const ObjectLog& log) {
  return {log.chosen(), log.chosen_value(), log.pending().actual(), log.recovering()};
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_OBJECT_LOG_H_
