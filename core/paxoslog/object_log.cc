#include "core/paxoslog/object_log.h"

#include <algorithm>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore {

ObjectLog::ObjectLog(const Group* group, LogState recovered, NodeId fixed_owner)
    : group_(group),
      fixed_owner_(fixed_owner),
      chosen_(recovered.chosen),
      chosen_value_(std::move(recovered.chosen_value)),
      recovering_(recovered.recovering),
      pending_(group, std::move(recovered.pending)) {
  CHECK((chosen_ == EntryId(0)) == (chosen_value_ == nullptr));
  CHECK(!recovering_ || pending_.actual() == AcceptorState());
  if (PLANTED_BUG(kPendingTakenForChosen)) TakePendingForChosen();
  if (PLANTED_BUG(kFastPathAfterRestart)) RememberFastRight();
  DECISION_IF(chosen_ != EntryId(), CurrentObject(),
              "opens its log at chosen entry {} with value {} (may skip the next prepare: {})",
              chosen_, chosen_value_, fast_right_);
}

void ObjectLog::Resume(const RowHistory& history) {
  chosen_ballot_ = history.chosen_at;
  store_is_behind_ |= history.needs_mark;
  fast_right_ |= history.owned;
  if (history.unsynced) SetDurable(AcceptorState());
  if (!history.proposed) return;
  const AcceptorState& vote = pending_.actual();
  attempt_ = Attempt{.ballot = vote.accepted, .value = vote.value, .sent = true, .voted = true};
}

bool ObjectLog::MayGoFast() const {
  if (!pending_.MayIssueFastAccept()) return false;
  if (IsUnwritten()) {
    return fixed_owner_ == group_->SelfId() || PLANTED_BUG(kEveryoneOwnsFirst);
  }
  return fast_right_;
}

uint64_t ObjectLog::PendingBytes() const {
  const auto size = [](const ValuePtr& value) {
    return value == nullptr ? 0 : StringBytes(*value);
  };
  return std::max(size(pending_.actual().value), attempting() ? size(attempt_->value) : 0);
}

void ObjectLog::Trust(Ballot promised, Effects& fx) {
  CHECK(recovering_);
  DECISION(CurrentObject(), "votes again from entry {}, with promise {}", pending_entry(),
           promised);
  recovering_ = false;
  repeats_promise_ = !promised.IsNone();
  if (!promised.IsNone()) pending_.IssuePrepare(promised);
  // Of an object that nobody has ever written there is nothing to be remembered.
  if (chosen_ != EntryId() || !promised.IsNone()) PersistPending(EntryRecord::Kind::kPromise, fx);
}

void ObjectLog::Disregard(ReplicaIndex replica) {
  DECISION(CurrentObject(), "discards what node {} has said about entry {}", group_->nodes[replica],
           pending_entry());
  pending_.ForgetView(replica);
  owed_[replica] = false;
  holds_[replica] = Ballot();
}

void ObjectLog::Regroup(const Group* group, NodeId fixed_owner, Effects& fx) {
  group_ = group;
  fixed_owner_ = fixed_owner;
  pending_.Regroup(group);
  owed_.fill(false);
  holds_.fill(Ballot());
  if (!attempt_.has_value() || attempt_->preempted) return;
  attempt_->ballot.IsUnanimous() ? FallBack(fx) : Resend(fx);
}

void ObjectLog::Retire() {
  attempt_.reset();
  Effects none;
  Regroup(group_, NodeId(), none);
}

void ObjectLog::RepeatPromise(Ballot promised, Effects& fx) {
  CHECK(!recovering_);
  if (promised <= pending_.actual().promised) return;
  DECISION(CurrentObject(), "takes over promise {} for entry {}", promised, pending_entry());
  pending_.IssuePrepare(promised);
  PersistPending(EntryRecord::Kind::kPromise, fx);
  CheckPreempted(fx);
}

void ObjectLog::PersistPending(EntryRecord::Kind kind, Effects& fx) {
  const AcceptorState& state = pending_.actual();
  EntryRecord record;
  record.kind = kind;
  record.entry = pending_entry();
  record.previous_is_chosen = store_is_behind_;
  record.promised = state.promised;
  if (kind == EntryRecord::Kind::kAccept) {
    record.accepted = state.accepted;
    record.value = state.value;
  }
  if (store_is_behind_) SOMETIMES(kMarkedWithNextRecord);
  store_is_behind_ = false;
  fx.writes.push_back({std::move(record), state});
}

// --- what arrives

void ObjectLog::Receive(NodeId from, const PaxosMessage& message, Effects& fx) {
  if (message.chosen.has_value() && !ReceiveChosen(*message.chosen, fx)) {
    Send(from, MakeStatus(), fx);
    return;
  }
  if (message.entry == EntryId(0)) return;
  if (message.entry <= chosen_) return AnswerFrom(from, message, fx);
  if (message.entry > pending_entry()) {  // we are behind and cannot vote there
    SOMETIMES(kAskedBeyondPending);
    DECISION(CurrentObject(),
             "cannot vote on entry {} of node {}: it knows only entry {} as chosen", message.entry,
             from, chosen_);
    Send(from, MakeStatus(), fx);
    return;
  }
  if (recovering_) {
    DECISION(CurrentObject(), "does not vote on entry {}: it is recovering its votes",
             message.entry);
    return ReceiveReport(from, message.entry, message.state, fx);
  }
  MergePending(from, message, fx);
}

// The sender is at an entry that is chosen already: it gets the newest chosen entry, and the
// pending one with it. Silence only towards a replica that reports its vote for just that, and did
// not propose it: the notice is under way. (A proposer at that point has lost our vote and asks for
// it again.) And silence towards a replica that only tells what it has: while an object changes
// faster than messages travel, each answer is old when it arrives, and the exchange would never
// end.
void ObjectLog::AnswerFrom(NodeId from, const PaxosMessage& message, Effects& fx) {
  DECISION_IF(message.state.promised.replica == from, CurrentObject(),
              "sees node {} at entry {}, though entry {} is chosen", from, message.entry, chosen_);
  const ReplicaIndex index = group_->IndexOf(from);
  const bool voted = message.entry == chosen_ && !chosen_ballot_.IsNone() &&
                     message.state.accepted == chosen_ballot_;
  if (PLANTED_BUG(kChosenNotFrozen) && PromiseAtChosen(from, message, fx)) return;
  const bool reports =
      voted && message.state.promised == chosen_ballot_ && chosen_ballot_.replica != from;
  if (reports && !BUGGIFY(kAnswerReporter)) {
    SOMETIMES(kReporterLeftToNotice);
    return;
  }
  const bool asks = message.state.promised.replica == from || message.accept_request.has_value();
  const bool tells = !asks && message.chosen.has_value() && message.chosen->value != nullptr;
  if (tells && !PLANTED_BUG(kAnswersAnswered)) {
    SOMETIMES(kAnswerLeftUnanswered);
    return;
  }
  SOMETIMES(kAnsweredFromFrozen);
  DECISION(CurrentObject(),
           "tells node {}, which is at entry {}, that entry {} is chosen (it was asked: {})", from,
           message.entry, chosen_, asks);
  PaxosMessage answer = MakeMessage(index);
  answer.chosen = SentChosen{chosen_, chosen_ballot_, voted ? nullptr : chosen_value_};
  Send(from, std::move(answer), fx);
}

void ObjectLog::MergePending(NodeId from, const PaxosMessage& message, Effects& fx) {
  const ReplicaIndex index = group_->IndexOf(from);
  const AcceptorState before = pending_.actual();
  const bool knows_ours = !before.accepted.IsNone() && message.view.accepted == before.accepted;
  holds_[index] = knows_ours ? before.accepted : message.state.accepted;
  // The sender omits its accepted value if it believes that this replica has it, but eviction may
  // have discarded that copy. An accept request in the same message carries its own value, so it is
  // processed anyway.
  if (!pending_.MergeState(index, message.state) && !message.accept_request.has_value()) {
    Send(from, MakeMessage(index), fx);  // our view of it tells what we lack
    return;
  }
  if (message.accept_request.has_value() && pending_.MergeAcceptRequest(*message.accept_request)) {
    if (pending_.actual().accepted == message.accept_request->accepted)
      SOMETIMES(kAcceptRequestVoted);
    holds_[index] = std::max(holds_[index], message.accept_request->accepted);
  }
  // Only a proposer is answered. Answering every stale view would be right as well, but while
  // proposers compete and messages are slow, each answer is stale again when it arrives, and the
  // exchange feeds itself.
  const bool asks = message.state.promised.replica == from || message.accept_request.has_value();
  const AcceptorState& after = pending_.actual();
  if (!(after == before)) {
    PersistPending(after.accepted == before.accepted ? EntryRecord::Kind::kPromise
                                                     : EntryRecord::Kind::kAccept,
                   fx);
    owed_[index] |= asks;  // answered when durable
    if (PLANTED_BUG(kPromiseNotSynced) && after.accepted == before.accepted) {
      pending_.MarkDurable(after);
    }
    if (PLANTED_BUG(kAcceptNotSynced) && after.accepted != before.accepted) {
      pending_.MarkDurable(after);
    }
    DECISION(CurrentObject(),
             "writes promise {} and vote {} for entry {} (counted as durable: {} and {})",
             after.promised, after.accepted, pending_entry(), pending_.durable().promised,
             pending_.durable().accepted);
  } else if (asks && OwesAnswer(index, message.view)) {
    SOMETIMES(kStaleViewAnswered);
    owed_[index] = true;
  } else if (asks && after.promised.replica == from && !(pending_.durable() == after)) {
    // The proposer has repeated its request while this replica still writes its reply. A change of
    // members clears `owed_`, so the reply has to be noted again.
    owed_[index] = true;
  }
  Continue(fx);
}

void ObjectLog::ReceiveReport(NodeId from, EntryId entry, const SentState& state, Effects& fx) {
  if (entry != pending_entry()) return;
  if (!pending_.MergeView(group_->IndexOf(from), state)) return;
  Continue(fx);
}

bool ObjectLog::ReceiveChosen(const SentChosen& chosen, Effects& fx) {
  if (chosen.entry == chosen_ && chosen.value != nullptr) {
    CHECK_MSG(SameValue(chosen.value, chosen_value_),
              "two values chosen at entry " + ToString(chosen_) + ": " +
                  ToString(chosen.value->id) + " and " + ToString(chosen_value_->id));
  }
  if (chosen.entry <= chosen_) return true;
  if (chosen.entry > pending_entry()) SOMETIMES(kEntriesSkipped);
  if (chosen.value != nullptr) {
    Learn(chosen.entry, chosen.value, chosen.ballot, fx);
    return true;
  }
  // A notice without its value helps only a replica that holds the value accepted at that ballot.
  if (chosen.entry != pending_entry()) return false;
  ValuePtr held =
      MUTATE(kNoticeTakesWhatIsHeld, pending_.ValueAt(chosen.ballot), pending_.actual().value);
  if (held == nullptr) {
    SOMETIMES(kNoticeNotUnderstood);
    DECISION(CurrentObject(), "cannot learn entry {} from a notice: it has no value of ballot {}",
             chosen.entry, chosen.ballot);
    return false;
  }
  SOMETIMES(kNoticeWithoutValue);
  DECISION(CurrentObject(), "takes value {} for the one chosen at ballot {}; it has voted at {}",
           held, chosen.ballot, pending_.actual().accepted);
  Learn(chosen.entry, std::move(held), chosen.ballot, fx);
  return true;
}

void ObjectLog::LearnPending(Effects& fx) {
  const AcceptorState& state = pending_.actual();
  CHECK(!state.accepted.IsNone());
  Learn(pending_entry(), state.value, Ballot(), fx);  // it may have been chosen at a later ballot
}

void ObjectLog::MarkDurable(EntryId entry, const AcceptorState& state, Effects& fx) {
  if (entry != pending_entry()) {  // the log has moved on; nothing in the record matters now
    SOMETIMES(kDurableTooLate);
    return;
  }
  DECISION(CurrentObject(), "has promise {} and vote {} for entry {} on disk", state.promised,
           state.accepted, entry);
  pending_.MarkDurable(state);
  repeats_promise_ &= state.promised.IsNone();
  if (attempt_.has_value() && !attempt_->sent && !attempt_->preempted &&
      std::max(state.promised, state.accepted) == attempt_->ballot) {
    attempt_->sent = true;
    Broadcast(fx);
  }
  Continue(fx);
  SOMETIMES_IF(chosen_ >= entry, kOwnVoteDecided);
}

// --- consequences

void ObjectLog::Continue(Effects& fx) {
  if (std::optional<ChosenValue> chosen = pending_.Chosen(); chosen.has_value()) {
    LearnByCounting(*chosen, fx);
    return;
  }
  TryAccept(fx);
  CheckPreempted(fx);
  CheckVotesSplit(fx);
  AnswerOwed(fx);
}

// Whoever waits for our answer is told at once what became of the entry; the others by the notice.
void ObjectLog::LearnByCounting(const ChosenValue& chosen, Effects& fx) {
  if (!attempt_.has_value()) SOMETIMES(kChosenWithoutAttempt);
  if (chosen.ballot.IsUnanimous()) SOMETIMES(kChosenUnanimously);
  const std::array<bool, kReplicasMax> owed = owed_;
  std::array<bool, kReplicasMax> has_value{};
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    has_value[i] = pending_.view(i).accepted == chosen.ballot;
  }
  Learn(pending_entry(), chosen.value, chosen.ballot, fx);
  fx.notice = true;
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    if (owed[i]) Send(group_->nodes[i], MakeNotice(!has_value[i]), fx);
  }
}

bool ObjectLog::HoldsAsPending(EntryId entry, const Value& value) const {
  const AcceptorState& state = pending_.actual();
  return entry == pending_entry() && state.value != nullptr && state.value->id == value.id;
}

void ObjectLog::Learn(EntryId entry, ValuePtr value, Ballot ballot, Effects& fx) {
  CHECK(entry > chosen_);
  // A replica that has joined since a unanimous choice may hold a value that had no prepare.
  const Ballot accepted = pending_.actual().accepted;
  const bool carries_it =
      accepted == ballot || (accepted > ballot && (!ballot.IsUnanimous() || accepted.IsOrdinary()));
  if (entry == pending_entry() && !ballot.IsNone() && carries_it) {
    CHECK_MSG(HoldsAsPending(entry, *value), "chosen at " + ToString(ballot) + ": " +
                                                 ToString(value->id) + ", but accepted " +
                                                 ToString(pending_.actual()));
  }
  if (attempt_.has_value() && !attempt_->voted) SOMETIMES(kAttemptOvertaken);
  if (value->skips()) {
    CHECK_GE(value->skip_to, entry);
    entry = value->skip_to;
    ballot = Ballot();
  }
  // The store may go on holding it as the pending value; the next record of this log says that it
  // was chosen.
  store_is_behind_ = HoldsAsPending(entry, *value) && !value->skips();
  if (!store_is_behind_) {
    EntryRecord record;
    record.kind = EntryRecord::Kind::kChosen;
    record.entry = entry;
    record.value = value;
    record.recovering = recovering_;
    fx.writes.push_back({std::move(record), std::nullopt});
  }
  chosen_ = entry;
  chosen_ballot_ = ballot;
  // Ownership is a property of the value. But the log must still have its attempt: a replica that
  // has restarted, lost its disk or removed the object may have issued the next entry already.
  const bool was_attempted =
      attempt_.has_value() && attempt_->value != nullptr && attempt_->value->id == value->id;
  const bool in_this_life = value->id.incarnation == group_->incarnation;
  fast_right_ = value->id.proposer == group_->SelfId() && !recovering_ && !value->skips() &&
                (PLANTED_BUG(kOwnerOfEarlierLife) ||
                 (in_this_life && (was_attempted || PLANTED_BUG(kOwnerAfterRemoval))));
  if (PLANTED_BUG(kOwnerByBallot)) fast_right_ = ballot.replica == group_->SelfId();
  DECISION(CurrentObject(),
           "learns that entry {} is value {}, at ballot {} (its own attempt: {}, may skip the next "
           "prepare: {})",
           entry, value, ballot, was_attempted, fast_right_);
  chosen_value_ = std::move(value);
  pending_ = Instance(group_);
  attempt_.reset();
  repeats_promise_ = false;
  owed_.fill(false);
  holds_.fill(Ballot{});
  fx.chosen = true;
  fx.preempted = fx.fell_back = fx.lacks_third = false;
}

EntryRecord ObjectLog::ChosenMark() {
  CHECK(store_is_behind_);
  store_is_behind_ = false;
  EntryRecord record;
  record.kind = EntryRecord::Kind::kPromise;
  record.entry = pending_entry();
  record.previous_is_chosen = true;
  return record;
}

void ObjectLog::AppendTo(StateWords* words) const {
  words->Add(chosen_);
  words->Add(chosen_value_);
  words->Add(chosen_ballot_);
  words->Add(uint64_t{store_is_behind_} | uint64_t{fast_right_} << 1 | uint64_t{recovering_} << 2 |
             uint64_t{attempt_.has_value()} << 3 | uint64_t{repeats_promise_} << 4);
  pending_.AppendTo(words);
  words->ForEach(*group_, [&](ReplicaIndex i) {
    words->Add(uint64_t{owed_[i]});
    words->Add(holds_[i]);
  });
  if (!attempt_.has_value()) return;
  words->Add(attempt_->ballot);
  words->Add(attempt_->value);
  words->Add(uint64_t{attempt_->sent} | uint64_t{attempt_->voted} << 1 |
             uint64_t{attempt_->durable_first} << 2 | uint64_t{attempt_->preempted} << 3 |
             uint64_t{attempt_->lacks_third} << 4);
}

}  // namespace paxosstore
