#include "core/paxoslog/object_log.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore {
namespace {

// Returns whether one of the two planted bugs that skip the wait for a sync is switched on.
bool PlantedBugSkipsSync() {
  return PLANTED_BUG(kPromiseNotSynced) || PLANTED_BUG(kAcceptNotSynced);
}

}  // namespace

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
  const AcceptorState own = pending_.actual();
  const auto [promised, accepted] = history.durable;
  if (history.unsynced) SetDurable({promised, accepted, accepted.IsNone() ? nullptr : own.value});
  if (!history.proposed) return;
  const bool voted = own.accepted == own.promised;
  const bool durable_first = own.promised.round == 0 && IsUnwritten();
  attempt_ = Attempt{.ballot = own.promised,
                     .value = own.value != nullptr ? own.value : history.prepared,
                     .sent = !history.unsynced || (voted && !durable_first),
                     .voted = voted,
                     .durable_first = durable_first};
}

// --- Proposing

bool ObjectLog::MayGoFast() const {
  if (!pending_.MayIssueFastAccept()) return false;
  if (IsUnwritten()) return RULE(fixed_owner_ == group_->SelfId(), kEveryoneOwnsFirst);
  return fast_right_;
}

void ObjectLog::Propose(ValuePtr value, Effects& fx) {
  CHECK(value != nullptr);
  CHECK(!recovering_);
  if (attempt_.has_value()) {
    CHECK(MayPropose());
    SOMETIMES(kTrialTookUpValue);
    attempt_->value = std::move(value);
    Continue(fx);
    return;
  }
  const bool fast = MayGoFast() && !BUGGIFY(kPrepareAnyway);
  const bool first = IsUnwritten();
  attempt_ = Attempt{.ballot = {}, .value = value};
  if (!fast) return BeginPrepare(pending_.FreshBallot(), fx);
  DECISION(CurrentObject(),
           "skips the prepare for entry {}: the previous value is {}, and the first entry belongs "
           "to node {}",
           pending_entry(), chosen_value_, fixed_owner_);
  fast_right_ = false;
  CheckOwnsPending(*value);
  if (first) SOMETIMES(kFastPathAtFirstEntry);
  if (!first) SOMETIMES(kFastPathAsOwner);
  attempt_->ballot = FastBallot(group_->SelfId());
  // At entry 1 the right needs no memory of an earlier entry, so nothing else would keep a
  // restarted replica from using it a second time: the disk must show the first use before anybody
  // else can.
  attempt_->durable_first = TRIGGER(first, kFirstEntryAtOnce);
  DECISION_IF(first, CurrentObject(),
              "sends the value of its first entry {} its own vote is durable",
              attempt_->durable_first ? "after" : "before");
  IssueAccept(attempt_->ballot, std::move(value), fx);
}

void ObjectLog::ProposeUnanimous(ValuePtr value, Effects& fx) {
  CHECK(value != nullptr && !recovering_ && MayGoUnanimous());
  fast_right_ = false;
  const Incarnation life = MUTATE(kUnanimousBallotReused, group_->incarnation, Incarnation());
  attempt_ = Attempt{UnanimousBallot(group_->SelfId(), group_->configuration, life), value};
  DECISION(CurrentObject(),
           "proposes entry {} without a prepare at the unanimous ballot {}, in incarnation {}",
           pending_entry(), attempt_->ballot, group_->incarnation);
  IssueAccept(attempt_->ballot, std::move(value), fx);
}

void ObjectLog::StartTrial(Effects& fx) {
  CHECK(!attempt_.has_value());
  CHECK(!recovering_);
  attempt_ = Attempt{};
  BeginPrepare(pending_.FreshBallot(), fx);
}

void ObjectLog::BeginPrepare(Ballot ballot, Effects& fx) {
  DECISION(CurrentObject(), "prepares entry {} at ballot {} for value {}", pending_entry(), ballot,
           attempt_->value);
  CHECK_EQ(ballot.replica, group_->SelfId());
  fast_right_ = false;
  attempt_->ballot = ballot;
  pending_.IssuePrepare(ballot);
  PersistPending(EntryRecord::Kind::kPromise, fx);
  // The prepare leaves in MarkDurable: a restarted replica must not issue this ballot a second
  // time.
}

void ObjectLog::TryAccept(Effects& fx) {
  if (!attempt_.has_value() || !attempt_->ballot.IsOrdinary()) return;
  if (!pending_.MayIssueAccept(attempt_->ballot)) return;
  ValuePtr value = pending_.Adopted();
  if (value != nullptr && attempt_->value == nullptr) SOMETIMES(kTrialAdopted);
  if (value != nullptr && attempt_->value != nullptr && !SameValue(value, attempt_->value)) {
    SOMETIMES(kAdoptedForeignValue);
  }
  if (value == nullptr) value = attempt_->value;
  if (value != nullptr) return IssueAccept(attempt_->ballot, std::move(value), fx);
  SOMETIMES(kTrialFoundNothing);
  DECISION(CurrentObject(), "ends its trial of entry {}: there is no value to adopt",
           pending_entry());
  attempt_.reset();
  fx.trial_clear = true;
}

void ObjectLog::IssueAccept(Ballot ballot, ValuePtr value, Effects& fx) {
  attempt_->voted = true;
  pending_.IssueAccept(ballot, std::move(value));
  PersistPending(EntryRecord::Kind::kAccept, fx);
  if (attempt_->durable_first) return;
  attempt_->sent = true;
  Broadcast(fx);  // an accept request: our own vote is not given until the disk holds it
}

void ObjectLog::CheckPreempted(Effects& fx) {
  if (!attempt_.has_value() || attempt_->preempted) return;
  const ReplicaSet may_vote = group_->Where([this](ReplicaIndex i) {
    return (i == group_->self ? pending_.actual() : pending_.view(i)).promised <= attempt_->ballot;
  });
  const bool are_enough = attempt_->ballot.IsUnanimous() ? may_vote.count() == group_->size
                                                         : group_->IsQuorum(may_vote);
  if (may_vote[group_->self] && are_enough) return;
  DECISION(CurrentObject(),
           "is preempted at ballot {}: only nodes {} can still vote for it (majority: {})",
           attempt_->ballot, group_->NodesIn(may_vote), group_->Majority());
  SOMETIMES(kPreempted);
  if (attempt_->ballot.round == 0) SOMETIMES(kFastPathOvertaken);
  attempt_->preempted = true;
  fx.preempted = true;
}

// A replica that has voted at another unanimous ballot never votes for this attempt. Of two such
// proposers the lower one is preempted, so the higher one need not back off.
void ObjectLog::CheckVotesSplit(Effects& fx) {
  if (!attempt_.has_value() || attempt_->preempted || attempt_->ballot.IsOrdinary()) return;
  const Ballot ballot = attempt_->ballot;
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    const Ballot accepted = pending_.view(i).accepted;
    if (!accepted.IsUnanimous() || accepted == ballot) continue;
    SOMETIMES(kVotesSplit);
    DECISION(CurrentObject(), "gives up ballot {}: node {} has voted at {}", ballot,
             group_->nodes[i], accepted);
    return FallBack(fx);
  }
  const bool lacks_third = ballot.IsUnanimous() && pending_.durable().accepted == ballot &&
                           pending_.VotersAt(ballot).count() + 1 == kUnanimousReplicas;
  if (lacks_third && !std::exchange(attempt_->lacks_third, true)) fx.lacks_third = true;
}

void ObjectLog::Resend(Effects& fx) {
  CHECK(attempt_.has_value());
  if (attempt_->preempted) return Retry(fx);
  if (!attempt_->sent) return;  // waits for the disk
  // A replica that has promised a higher ballot cannot vote. It stays silent if this one knows of
  // that promise already, for example from a read, and the remaining replicas may be down.
  const auto is_outranked = [this](ReplicaIndex i) {
    return pending_.view(i).promised > attempt_->ballot;
  };
  if (group_->Where(is_outranked).any()) {
    SOMETIMES(kResendMetHigherPromise);
    DECISION(CurrentObject(), "gives up ballot {}: nodes {} have promised a higher one",
             attempt_->ballot, group_->NodesIn(group_->Where(is_outranked)));
    attempt_->preempted = fx.preempted = true;
    return;
  }
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    if (i == group_->self) continue;
    const AcceptorState& view = pending_.view(i);
    const bool answered =
        attempt_->voted ? view.accepted == attempt_->ballot : view.promised == attempt_->ballot;
    if (!answered) {
      DECISION(CurrentObject(), "repeats ballot {} to node {}, which has not answered",
               attempt_->ballot, group_->nodes[i]);
      Send(group_->nodes[i], MakeMessage(i), fx);
    }
  }
}

void ObjectLog::Retry(Effects& fx) {
  CHECK(attempt_.has_value());
  SOMETIMES(kRetriedHigher);
  *attempt_ = Attempt{.ballot = {}, .value = attempt_->value};
  BeginPrepare(pending_.FreshBallot(), fx);
}

void ObjectLog::FallBack(Effects& fx) {
  Retry(fx);
  fx.fell_back = true;
}

uint64_t ObjectLog::PendingBytes() const {
  const auto size = [](const ValuePtr& value) {
    return value == nullptr ? 0 : StringBytes(*value);
  };
  return std::max(size(pending_.actual().value), attempting() ? size(attempt_->value) : 0);
}

// --- Incoming messages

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

void ObjectLog::MergePending(NodeId from, const PaxosMessage& message, Effects& fx) {
  const ReplicaIndex index = group_->IndexOf(from);
  const AcceptorState before = pending_.actual();
  const bool knows_ours = !before.accepted.IsNone() && message.view.accepted == before.accepted;
  holds_[index] = knows_ours ? before.accepted : message.state.accepted;
  // The sender omits its accepted value if it believes that this replica has it, but eviction may
  // have discarded that copy. An accept request in the same message carries its own value, so it is
  // processed anyway.
  const bool merged = pending_.MergeState(index, message.state);
  SOMETIMES_IF(!merged && message.accept_request.has_value(), kAcceptRequestWithUnknownState);
  if (!merged && !message.accept_request.has_value()) {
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
    if (PlantedBugSkipsSync()) TakeWrittenForDurable(before);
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

// Tells a sender that is at a chosen entry about the newest chosen entry and the pending one. Two
// kinds of sender get no answer. An acceptor that reports its vote for the chosen value will get
// the commit notice anyway. A replica that only reports a chosen value has asked nothing; while an
// object changes faster than messages travel, answering it would start an endless exchange.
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
  if (TRIGGER(tells, kAnswersAnswered)) {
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

// --- Learning

// Replicas that wait for an answer learn the result at once. The others get the commit notice.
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

void ObjectLog::LearnPending(Effects& fx) {
  const AcceptorState& state = pending_.actual();
  CHECK(!state.accepted.IsNone());
  Learn(pending_entry(), state.value, Ballot(), fx);  // it may have been chosen at a later ballot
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
  const bool remembers_it = RULE(was_attempted, kOwnerAfterRemoval);
  const bool in_this_life = value->id.incarnation == group_->incarnation;
  fast_right_ = value->id.proposer == group_->SelfId() && !recovering_ && !value->skips() &&
                RULE(in_this_life && remembers_it, kOwnerOfEarlierLife);
  SOMETIMES_IF(recovering_ && value->id.proposer == group_->SelfId(),
               kOwnValueLearntWhileRecovering);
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

bool ObjectLog::HoldsAsPending(EntryId entry, const Value& value) const {
  const AcceptorState& state = pending_.actual();
  return entry == pending_entry() && state.value != nullptr && state.value->id == value.id;
}

// --- The disk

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

void ObjectLog::MarkDurable(EntryId entry, const AcceptorState& state, Effects& fx) {
  if (entry != pending_entry()) {  // the log has moved on; nothing in the record matters now
    SOMETIMES(kDurableTooLate);
    return;
  }
  DECISION(CurrentObject(), "has promise {} and vote {} for entry {} on disk", state.promised,
           state.accepted, entry);
  pending_.MarkDurable(PlantedBugSkipsSync() ? NewestTakenForDurable(state) : state);
  repeats_promise_ &= state.promised.IsNone();
  if (attempt_.has_value() && !attempt_->sent && !attempt_->preempted &&
      std::max(state.promised, state.accepted) == attempt_->ballot) {
    attempt_->sent = true;
    Broadcast(fx);
  }
  Continue(fx);
  SOMETIMES_IF(chosen_ >= entry, kOwnVoteDecided);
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

// --- Outgoing messages

bool ObjectLog::OwesAnswer(ReplicaIndex to, const SentState& their_view) const {
  const AcceptorState& mine = pending_.durable();
  if (their_view.promised >= mine.promised && their_view.accepted >= mine.accepted) return false;
  // A promise to our attempt that comes after the accept request has left is answered by that
  // request; a vote, by the notice that the entry is chosen.
  const bool answers_us = attempt_.has_value() && attempt_->voted && attempt_->sent &&
                          pending_.view(to).promised == attempt_->ballot;
  return !answers_us;
}

void ObjectLog::AnswerOwed(Effects& fx) {
  if (!(pending_.durable() == pending_.actual())) return;  // MarkDurable answers later.
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    if (!owed_[i]) continue;
    owed_[i] = false;
    Send(group_->nodes[i], MakeMessage(i), fx);
  }
}

void ObjectLog::Broadcast(Effects& fx) {
  for (ReplicaIndex i = 0; i < group_->size; ++i) {
    if (i != group_->self) Send(group_->nodes[i], MakeMessage(i), fx);
  }
}

void ObjectLog::Send(NodeId to, PaxosMessage message, Effects& fx) const {
  if (message.entry != EntryId(0)) {
    const AcceptorState& durable = pending_.durable();
    DECISION_IF(!message.state.promised.IsNone(), CurrentObject(),
                "reports promise {} and vote {} for entry {} to node {} (durable: {} and {})",
                message.state.promised, message.state.accepted, message.entry, to, durable.promised,
                durable.accepted);
    CHECK_EQ(message.entry, pending_entry());
    CHECK_EQ(message.state.promised, durable.promised);
    CHECK_EQ(message.state.accepted, durable.accepted);
    // At entry 1 the disk has to remember that the fast path was used.
    CHECK(!message.accept_request.has_value() || !IsUnwritten() ||
          message.accept_request->accepted.round != 0);
  }
  fx.sends.emplace_back(to, std::move(message));
}

SentState ObjectLog::Sent(const AcceptorState& state, ReplicaIndex to) const {
  const bool has_it = !state.accepted.IsNone() && (holds_[to] == state.accepted ||
                                                   pending_.view(to).accepted == state.accepted);
  return {state.promised, state.accepted, has_it ? nullptr : state.value};
}

PaxosMessage ObjectLog::MakeMessage(ReplicaIndex to) const {
  PaxosMessage message;
  message.entry = pending_entry();
  message.state = Sent(MUTATE(kMemoryRevealed, pending_.durable(), pending_.actual()), to);
  if (PLANTED_BUG(kPromiseHidesValue) && message.state.accepted < message.state.promised) {
    message.state = {message.state.promised, Ballot(), nullptr};
  }
  const AcceptorState& view = pending_.view(to);
  message.view = {view.promised, view.accepted, nullptr};
  const AcceptorState& actual = pending_.actual();
  if (attempt_.has_value() && attempt_->voted && !attempt_->durable_first &&
      actual.accepted == attempt_->ballot && pending_.durable().accepted != actual.accepted) {
    message.accept_request = SentState{actual.accepted, actual.accepted, actual.value};
  }
  if (!chosen_ballot_.IsNone()) message.chosen = SentChosen{chosen_, chosen_ballot_, nullptr};
  return message;
}

PaxosMessage ObjectLog::MakeNotice(bool with_value) const {
  CHECK(chosen_ > EntryId(0));
  const bool whole = with_value || chosen_ballot_.IsNone() || BUGGIFY(kNoticeWithValue);
  PaxosMessage message;
  message.chosen = SentChosen{chosen_, chosen_ballot_, whole ? chosen_value_ : nullptr};
  return message;
}

PaxosMessage ObjectLog::MakeStatus() const {
  PaxosMessage message;
  message.entry = pending_entry();
  message.state = {pending_.durable().promised, pending_.durable().accepted,
                   pending_.durable().value};
  return message;
}

// --- Recovery, and changes of members

void ObjectLog::Trust(Ballot promised, Effects& fx) {
  CHECK(recovering_);
  DECISION(CurrentObject(), "votes again from entry {}, with promise {}", pending_entry(),
           promised);
  recovering_ = false;
  repeats_promise_ = !promised.IsNone();
  if (!promised.IsNone()) pending_.IssuePrepare(promised);
  // An object without an entry or a promise needs no record.
  if (chosen_ != EntryId() || !promised.IsNone()) PersistPending(EntryRecord::Kind::kPromise, fx);
}

void ObjectLog::RepeatPromise(Ballot promised, Effects& fx) {
  CHECK(!recovering_);
  if (promised <= pending_.actual().promised) return;
  DECISION(CurrentObject(), "takes over promise {} for entry {}", promised, pending_entry());
  pending_.IssuePrepare(promised);
  PersistPending(EntryRecord::Kind::kPromise, fx);
  CheckPreempted(fx);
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

// --- Assertions, and the state for the explorer

// The fast path belongs to the replica that has proposed the previous entry since its last start.
void ObjectLog::CheckOwnsPending(const Value& value) const {
  if (IsUnwritten()) {
    CHECK_EQ(fixed_owner_, group_->SelfId());
  } else if (!value.skips()) {  // A skip value may be the copy of another replica's proposal.
    const ProposalId& before = chosen_value_->id;
    CHECK_MSG(before.proposer == value.id.proposer &&
                  OpeningOf(before.incarnation) == OpeningOf(value.id.incarnation),
              ToString(value.id) + " goes fast after " + ToString(before));
  }
}

void ObjectLog::CheckInvariants() const {
  const AcceptorState& actual = pending_.actual();
  const AcceptorState& durable = pending_.durable();
  CHECK((chosen_ == EntryId(0)) == (chosen_value_ == nullptr));
  paxosstore::CheckInvariants(actual);
  paxosstore::CheckInvariants(durable);
  CHECK_LE(durable.promised, actual.promised);
  CHECK_LE(durable.accepted, actual.accepted);
  if (recovering_) CHECK(actual == AcceptorState() && !attempt_.has_value() && !fast_right_);
  if (fast_right_) CHECK_EQ(chosen_value_->id.proposer, group_->SelfId());
  if (!attempt_.has_value()) return;
  CHECK_GE(actual.promised, attempt_->ballot);
  if (attempt_->voted) CHECK_GE(actual.accepted, attempt_->ballot);
  // A prepare leaves once the disk holds the promise.
  if (attempt_->sent && !attempt_->voted) CHECK_GE(durable.promised, attempt_->ballot);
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

// --- The wrong code of planted bugs

void ObjectLog::TakePendingForChosen() {
  if (!HoldsPendingValue()) return;
  store_is_behind_ = true;
  chosen_ = chosen_.Next();
  chosen_value_ = pending_.actual().value;
  pending_ = Instance(group_);
}

void ObjectLog::RememberFastRight() {
  if (chosen_value_ == nullptr) return;
  fast_right_ = chosen_value_->id.proposer == group_->SelfId();
}

bool ObjectLog::PromiseAtChosen(NodeId from, const PaxosMessage& message, Effects& fx) {
  if (message.entry != chosen_ || message.state.promised <= chosen_ballot_) return false;
  PaxosMessage answer;
  answer.entry = chosen_;
  answer.state.promised = message.state.promised;
  answer.view.promised = message.state.promised;
  Send(from, std::move(answer), fx);
  return true;
}

void ObjectLog::TakeWrittenForDurable(const AcceptorState& before) {
  const bool has_voted = pending_.actual().accepted != before.accepted;
  if (has_voted ? PLANTED_BUG(kAcceptNotSynced) : PLANTED_BUG(kPromiseNotSynced))
    pending_.MarkDurable(pending_.actual());
}

const AcceptorState& ObjectLog::NewestTakenForDurable(const AcceptorState& synced) const {
  const AcceptorState& taken = pending_.durable();
  return synced.promised < taken.promised || synced.accepted < taken.accepted ? taken : synced;
}

}  // namespace paxosstore
