#include "core/replica/protocol/object_protocol.h"

#include <algorithm>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

constexpr uint8_t kResendDoublingsMax = 4;
// Proposers that lack a quorum preempt each other until the outage ends, so the backoff has to
// grow far. The time for writing a large value is long already, and doubles less often.
constexpr uint8_t kBackoffDoublingsMax = 8;
constexpr uint8_t kWriteTimeDoublingsMax = 5;
// The assumed minimum throughput of links and disks. It extends the timeout for a large value.
constexpr uint64_t kBytesPerMillisecond = 100 << 10;

Duration ResendDelay(const ObjectProtocol::Pace& pace, size_t resends) {
  return ExponentialBackoff::Doubling(pace.answer, kResendDoublingsMax).At(resends);
}

ReadRound::Report OwnReport(const ObjectLog& log) {
  return {true, log.chosen(), log.HoldsPendingValue()};
}

}  // namespace

// --- reading

std::optional<ReplicaSet> FewestToAsk(const Group& group, ReplicaSet silent) {
  ReplicaSet answers = ReplicaSet().set(group.self);
  for (size_t next = 1; next < group.size && !group.IsQuorum(answers); ++next) {
    const ReplicaIndex i = (group.self + next) % group.size;
    if (silent[i]) SOMETIMES(kSilentLeftOut);
    answers[i] = !silent[i];
  }
  if (!group.IsQuorum(answers)) return std::nullopt;
  return answers.reset(group.self);
}

void ObjectProtocol::ResumeRead(uint64_t round, bool all_asked) {
  CHECK(!reading());
  read_.emplace();
  read_->number = round;
  read_->all_asked = all_asked;
  read_->reports[group_->self] = OwnReport(log_);
}

void ObjectProtocol::StartRead(uint64_t round, bool settles, ReplicaSet silent,
                               ProtocolStep& step) {
  ResumeRead(round, /*all_asked=*/false);
  read_->settles = settles;
  resends_ = 0;
  STEP(AskOthers(/*all=*/BUGGIFY(kAskAll), silent, step), kReadWithoutMajority);
  if (!log_.attempting()) Set(Alarm::kResend, {Wait::Kind::kHedge, {}}, step);
}

// Unless `all` is set, asks only as many replicas as a quorum needs, and skips the silent ones.
// Only speed depends on that choice, because a retry asks all replicas.
void ObjectProtocol::AskOthers(bool all, ReplicaSet silent, ProtocolStep& step) {
  const std::optional<ReplicaSet> fewest = all ? std::nullopt : FewestToAsk(*group_, silent);
  const ReplicaSet ask =
      fewest.value_or(group_->Where([this](ReplicaIndex i) { return !read_->reports[i].here; }));
  read_->all_asked = !fewest.has_value();
  DECISION(CurrentObject(), "asks nodes {} to confirm entry {} in query {} (silent: {})",
           group_->NodesIn(ask), log_.chosen(), read_->number, group_->NodesIn(silent));
  step.actions.emplace_back(ProtocolStep::Ask{ask, read_->number, /*for_read=*/true});
}

// A replica's report is compared with this replica's version:
//   its version is older           current: it cannot have accepted anything after ours
//   the same, nothing accepted     current
//   the same, a value accepted     pending: that may be chosen, or become so
// (A newer version has been adopted before this call.) This replica's own report dates from the
// start of the read, because some later value is always pending while another replica keeps
// writing.
bool ObjectProtocol::MayRead(ProtocolStep& step) {
  CHECK(reading());
  const EntryId version = log_.chosen();
  if (PLANTED_BUG(kReadAwaitsLaterWrites)) read_->reports[group_->self] = OwnReport(log_);
  const auto blocks = [&](const ReadRound::Report& report) {
    return TRIGGER(report.chosen == version && report.pending, kReadIgnoresPending);
  };
  const ReplicaSet here = group_->Where([&](ReplicaIndex i) { return read_->reports[i].here; });
  const ReplicaSet pending =
      group_->Where([&](ReplicaIndex i) { return blocks(read_->reports[i]); });
  const bool all_current = group_->IsQuorum(here & ~pending) && !pending[group_->self];
  const bool trial_was_clear = !all_current && read_->clear_at == version;
  if (trial_was_clear) SOMETIMES(kReadEndedByTrial);
  if (RULE(all_current || trial_was_clear, kReadWithoutMajority)) {
    DECISION(CurrentObject(),
             "may read entry {}: nodes {} of {} have reported, {} with a pending value (clear by a "
             "trial: {})",
             version, group_->NodesIn(here), group_->Nodes(), group_->NodesIn(pending),
             trial_was_clear);
    if (TRIGGER(read_->takes_over, kTakeoverLeavesPromises)) RepeatPromises(step);
    read_.reset();
    if (!log_.attempting()) StopAlarm(step);
    return true;
  }
  if (log_.attempting() || alarm_ == Alarm::kTrial) return false;
  if (group_->IsQuorum(here)) {
    // The replicas not asked yet may complete a quorum of current reports, or report that the entry
    // is chosen. Either avoids a trial, which costs two syncs and the owner's fast path.
    SOMETIMES(kReadWaitedForPending);
    DECISION(CurrentObject(), "delays its read of entry {}: nodes {} have a pending value", version,
             group_->NodesIn(pending));
    if (!read_->all_asked) AskOthers(/*all=*/true, {}, step);
    Set(Alarm::kTrial, Backoff(), step);
    return false;
  }
  // The alarm may have been stopped because an entry was chosen or a trial ended. Set it again, so
  // that lost queries are resent.
  if (TRIGGER(alarm_ == Alarm::kNone, kChosenDisarmsReadTimer)) {
    Set(Alarm::kResend, ForAnswer(), step);
  }
  DECISION_IF(read_->all_asked || alarm_ != Alarm::kResend, CurrentObject(),
              "delays its read: only nodes {} have reported, and its timer is to {}",
              group_->NodesIn(here), alarm_);
  return false;
}

void ObjectProtocol::RepeatPromises(ProtocolStep& step) {
  Ballot highest;
  for (const ReadRound::Report& report : read_->reports) {
    if (report.chosen == log_.chosen()) highest = std::max(highest, report.promised);
  }
  Promise(highest, step);
}

void ObjectProtocol::Promise(Ballot promised, ProtocolStep& step) {
  Effects fx;
  log_.RepeatPromise(promised, fx);
  Add(std::move(fx), /*again=*/false, step);
}

ReadReply ObjectProtocol::Answer(const ReadQuery& query) const {
  ReadReply reply;
  reply.object = query.object;
  reply.round = query.round;
  reply.chosen = log_.chosen();
  const AcceptorState& state = log_.pending().durable();
  reply.pending = {state.promised, state.accepted, nullptr};
  reply.recovering = !log_.vouches();
  DECISION(query.object, "answers query {} with entry {}, promise {} and vote {} (recovering: {})",
           query.round, reply.chosen, state.promised, state.accepted, reply.recovering);
  if (reply.chosen <= query.chosen) return reply;
  reply.newer = log_.MakeNotice(/*with_value=*/true).chosen;
  const bool has_it = reply.chosen == query.chosen.Next() && !query.holds.IsNone() &&
                      query.holds == reply.newer->ballot;
  if (TRIGGER(has_it, kLargeSentToHolder)) reply.newer->value = nullptr;
  return reply;
}

// --- writing

bool ObjectProtocol::MayPropose(ProtocolStep& step) {
  CHECK(!log_.recovering());
  // A trial round of this replica may be about to settle the pending entry.
  if (!log_.MayPropose()) return false;
  if (alarm_ == Alarm::kHoldBack) return false;
  const bool foreign = log_.HoldsPendingValue() && !log_.attempting();
  if (!foreign || held_back_ || BUGGIFY(kCompeteAtOnce)) return true;
  // Another replica's proposal is in progress. Competing with it at once would only delay both.
  SOMETIMES(kHeldBack);
  DECISION(CurrentObject(), "holds its write back: ballot {} is in progress",
           log_.pending().actual().accepted);
  held_back_ = true;
  Set(Alarm::kHoldBack, Backoff(), step);
  return false;
}

void ObjectProtocol::Propose(ValuePtr value, ProtocolStep& step, bool unanimous) {
  CHECK(alarm_ != Alarm::kHoldBack);
  resends_ = 0;
  Effects fx;
  unanimous ? log_.ProposeUnanimous(std::move(value), fx) : log_.Propose(std::move(value), fx);
  Set(Alarm::kResend, ForAnswer(), step);
  Add(std::move(fx), /*again=*/false, step);
}

// --- events

void ObjectProtocol::Receive(NodeId from, const PaxosMessage& message, ProtocolStep& step) {
  Effects fx;
  log_.Receive(from, message, fx);
  Add(std::move(fx), /*again=*/false, step);
}

void ObjectProtocol::Receive(NodeId from, const ReadReply& reply, ProtocolStep& step) {
  // The state in the reply is useful even if its query is no longer current.
  Effects fx;
  if (reply.newer.has_value() && reply.newer->entry > log_.chosen()) {
    // The reply may refer to a value that this replica held, but that a later ballot has replaced.
    // The reply must not count then, because the read would return the older version.
    const bool learned = RULE(log_.ReceiveChosen(*reply.newer, fx), kAnswerCountsUnlearned);
    if (!learned) return;
    SOMETIMES(kReadCaughtUp);
    step.caught_up = true;
  }
  const bool asked = reading() && RULE(read_->number == reply.round, kAnswerToOtherQuestion);
  if (!asked) SOMETIMES(kReadAnswerStale);
  if (asked && !reply.recovering) {
    DECISION(CurrentObject(),
             "counts the reply of node {} to query {} for query {}: entry {}, pending vote {}; it "
             "has entry {}",
             from, reply.round, read_->number, reply.chosen, reply.pending.accepted, log_.chosen());
    read_->reports[group_->IndexOf(from)] = {true, reply.chosen, !reply.pending.accepted.IsNone(),
                                             reply.pending.promised};
  }
  if (asked && reply.recovering && !read_->all_asked) {
    SOMETIMES(kReadAskedRecovering);
    AskOthers(/*all=*/true, {}, step);  // a recovering replica cannot confirm the read
  }
  log_.ReceiveReport(from, reply.chosen.Next(), reply.pending, fx);
  Add(std::move(fx), /*again=*/false, step);
}

void ObjectProtocol::ReceiveChosen(const std::optional<SentChosen>& chosen, ProtocolStep& step) {
  if (!chosen.has_value() || chosen->entry <= log_.chosen()) return;
  Effects fx;
  log_.ReceiveChosen(*chosen, fx);
  Add(std::move(fx), /*again=*/false, step);
}

void ObjectProtocol::LearnPending(ProtocolStep& step) {
  CHECK(log_.HoldsPendingValue());
  Effects fx;
  log_.LearnPending(fx);
  Add(std::move(fx), /*again=*/false, step);
}

void ObjectProtocol::MarkDurable(EntryId entry, const AcceptorState& state, ProtocolStep& step) {
  Effects fx;
  log_.MarkDurable(entry, state, fx);
  Add(std::move(fx), /*again=*/false, step);
}

void ObjectProtocol::Disregard(ReplicaIndex replica) {
  log_.Disregard(replica);
  if (asks_witnesses()) recovery_->reports[replica] = {};
}

void ObjectProtocol::Regroup(const Group* group, NodeId fixed_owner, ProtocolStep& step) {
  group_ = group;
  Effects fx;
  log_.Regroup(group, fixed_owner, fx);
  Add(std::move(fx), /*again=*/false, step);
  if (asks_witnesses()) {
    recovery_->reports.fill({});
    AskWitnesses(step);
  }
  if (!reading()) return;
  read_->reports.fill({});
  read_->reports[group_->self] = OwnReport(log_);
  AskOthers(/*all=*/true, {}, step);
}

void ObjectProtocol::Retire(ProtocolStep& step) {
  log_.Retire();
  read_.reset();
  recovery_.reset();
  StopAlarm(step);
}

// Adds the log's effects to `step`, and updates the read and the alarm accordingly.
void ObjectProtocol::Add(Effects&& fx, bool again, ProtocolStep& step) {
  for (Effects::Write& write : fx.writes) step.actions.emplace_back(std::move(write));
  for (auto& [to, message] : fx.sends) {
    step.actions.emplace_back(std::in_place_type<ProtocolStep::Send>, to, std::move(message),
                              again);
  }
  step.notice |= fx.notice;
  step.chosen |= fx.chosen;
  step.progress |= fx.chosen || fx.trial_clear;
  if (fx.trial_clear && reading() && read_->trial_begun) read_->clear_at = log_.chosen();
  if (fx.chosen) OnChosen(step);
  step.fell_back |= fx.fell_back;
  if (fx.fell_back) Set(Alarm::kResend, ForAnswer(), step);
  DECISION_IF(fx.lacks_third, CurrentObject(), "has two votes for ballot {}, and lacks the third",
              log_.attempt_ballot());
  if (TRIGGER(fx.lacks_third, kThirdVoteAwaited))
    Set(Alarm::kThirdVote, {Wait::Kind::kThirdVote, {}}, step);
  if (fx.preempted) {
    Set(Alarm::kRetry, Backoff(), step);
    if (conflicts_ < kBackoffDoublingsMax) ++conflicts_;
  }
  if (fx.trial_clear) StopAlarm(step);
}

void ObjectProtocol::OnChosen(ProtocolStep& step) {
  // A round that only settles a pending entry has no waiting request, and is now complete.
  if (reading() && read_->settles) read_.reset();
  // The alarm for the open queries of a recovery or a read keeps running. Otherwise frequent writes
  // by other replicas would postpone the resend for ever.
  if (TRIGGER(alarm_ == Alarm::kRecovery && asks_witnesses(), kChosenPutsOffRecovery)) return;
  const bool asks_again = TRIGGER(reading() && alarm_ == Alarm::kResend, kChosenPutsOffRead);
  const bool keeps_alarm = TRIGGER(asks_again, kChosenDisarmsReadTimer);
  if (!keeps_alarm) StopAlarm(step);
  DECISION_IF(reading() || asks_witnesses(), CurrentObject(),
              "still has queries open after entry {}, and its timer is to {}", log_.chosen(),
              alarm_);
  if (asks_witnesses()) Set(Alarm::kRecovery, ForAnswer(), step);
  resends_ = 0;
  conflicts_ = 0;
  held_back_ = false;
}

// --- recovering

void ObjectProtocol::StartRecovery(uint64_t round, bool forced, ProtocolStep& step) {
  CHECK(log_.recovering());
  if (!asks_witnesses()) recovery_.emplace();
  recovery_->forced |= forced;
  recovery_->round = round;
  recovery_->reports.fill({});
  resends_ = 0;
  AskWitnesses(step);
}

void ObjectProtocol::AskAgain(bool awaited, ProtocolStep& step) {
  alarm_ = Alarm::kNone;
  if (!asks_witnesses()) return;
  if (resends_ == kResendDoublingsMax && !awaited) {
    DECISION(CurrentObject(), "pauses the recovery of its votes: no request waits for it");
    return recovery_.reset();
  }
  if (resends_ < kResendDoublingsMax) ++resends_;
  if (PLANTED_BUG(kRecoveryNeedsAPause)) recovery_->reports.fill({});
  AskWitnesses(step);
}

// Replicas that have reported are asked too, because their state may be what delays the recovery.
void ObjectProtocol::AskWitnesses(ProtocolStep& step) {
  const uint64_t round = recovery_->round;
  ReplicaSet others;
  for (ReplicaIndex i = 0; i < group_->size; ++i) others[i] = i != group_->self;
  DECISION(CurrentObject(), "asks nodes {} what it may have voted, in query {}",
           group_->NodesIn(others), round);
  step.actions.emplace_back(ProtocolStep::Ask{others, round, /*for_read=*/false});
  Set(Alarm::kRecovery, ForAnswer(), step);
}

bool ObjectProtocol::Witness(NodeId from, const ReadReply& reply, bool forced, ProtocolStep& step) {
  if (!asks_witnesses() || recovery_->round != reply.round) return false;
  DECISION(CurrentObject(), "hears from witness {}: entry {}, promise {}, vote {} (recovering: {})",
           from, reply.chosen, reply.pending.promised, reply.pending.accepted, reply.recovering);
  recovery_->reports[group_->IndexOf(from)] = {true, reply.recovering, reply.chosen, reply.pending};
  return TrustIfWitnessed(forced, step);
}

bool ObjectProtocol::TrustIfWitnessed(bool forced, ProtocolStep& step) {
  if (!asks_witnesses()) return false;
  std::optional<Ballot> promise = recovery_->PromiseToTrust(*group_, log_.chosen());
  if (!promise.has_value() && (forced || recovery_->forced)) {
    promise = recovery_->PromiseIfForced(*group_, log_.chosen());
  }
  // Without enough reports, recovery continues, and the alarm repeats the queries.
  if (!promise.has_value()) return false;
  SOMETIMES(kRecoveryEnded);
  recovery_.reset();
  StopAlarm(step);
  Effects fx;
  log_.Trust(*promise, fx);
  Add(std::move(fx), /*again=*/false, step);
  return true;
}

void ObjectProtocol::Trust(ProtocolStep& step) {
  CHECK(log_.recovering());
  recovery_.reset();
  StopAlarm(step);
  Effects fx;
  log_.Trust(Ballot(), fx);
  Add(std::move(fx), /*again=*/false, step);
}

// --- timeouts and backoff (correctness does not depend on them)

bool ObjectProtocol::OnAlarm(ProtocolStep& step) {
  const Alarm alarm = std::exchange(alarm_, Alarm::kNone);
  Effects fx;
  switch (alarm) {
    case Alarm::kResend:
      if (resends_ < kResendDoublingsMax) ++resends_;
      if (log_.attempting()) {
        log_.Resend(fx);
      } else if (reading()) {
        SOMETIMES(kReadAskedAgain);
        AskOthers(/*all=*/true, {}, step);
      } else {
        return false;
      }
      STEP(Set(Alarm::kResend, ForAnswer(), step), kResendOnlyOnce);
      break;
    case Alarm::kRetry:
    case Alarm::kThirdVote:
      if (!log_.attempting()) return false;
      Set(Alarm::kResend, ForAnswer(), step);
      log_.Retry(fx);
      break;
    case Alarm::kTrial:
      if (log_.attempting() || !reading()) return false;
      read_->trial_begun = true;
      Set(Alarm::kResend, ForAnswer(), step);
      log_.StartTrial(fx);
      break;
    case Alarm::kHoldBack:
      step.progress = true;
      return true;
    case Alarm::kNone:
    // AskAgain handles the recovery alarm.
    case Alarm::kRecovery:
      return false;
  }
  DECISION_IF(alarm == Alarm::kResend, CurrentObject(),
              "has resent {} times, and its timer is now to {}", resends_, alarm_);
  Add(std::move(fx), /*again=*/true, step);
  return true;
}

void ObjectProtocol::Set(Alarm alarm, Wait wait, ProtocolStep& step) {
  alarm_ = alarm;
  step.actions.emplace_back(ProtocolStep::SetAlarm{alarm, wait});
}

void ObjectProtocol::StopAlarm(ProtocolStep& step) {
  if (alarm_ == Alarm::kNone) return;
  alarm_ = Alarm::kNone;
  step.actions.emplace_back(ProtocolStep::StopAlarm{});
}

Wait ObjectProtocol::ForAnswer() const {
  const uint64_t bytes = ValueBytes(log_.pending().actual().value);
  return {Wait::Kind::kAnswer, ResendDelay(*pace_, resends_) + Milliseconds(static_cast<int64_t>(
                                                                   bytes / kBytesPerMillisecond))};
}

// The winning proposer needs two undisturbed round trips. Between continents these take longer than
// any usual backoff, so the backoff also grows with the number of resends, which indicates the
// distance. It also covers the time to write a large value. The wait ends when the entry is chosen.
Wait ObjectProtocol::Backoff() const {
  if (conflicts_ > 2) SOMETIMES(kBackoffGrew);
  SOMETIMES_IF(conflicts_ > 5, kBackoffGrewFar);
  const bool is_far = TRIGGER(conflicts_ > 0 && resends_ > 0, kBackoffIgnoresDistance);
  const Duration round_trips = is_far ? ResendDelay(*pace_, resends_) : Duration();
  const Duration writing =
      MUTATE(kBackoffIgnoresSize, TimeToWrite(log_.PendingBytes()), Duration());
  DECISION(CurrentObject(),
           "bases its backoff on {} conflicts, {} for {} resends, and {} to write {} bytes",
           conflicts_, round_trips, resends_, writing, log_.PendingBytes());
  return {
      Wait::Kind::kBackoff,
      std::max({ExponentialBackoff::Doubling(pace_->backoff, kBackoffDoublingsMax).At(conflicts_),
                ExponentialBackoff::Doubling(writing, kWriteTimeDoublingsMax).At(conflicts_),
                round_trips})};
}

void ObjectProtocol::CheckInvariants() const {
  log_.CheckInvariants();
  CHECK(alarm_ != Alarm::kNone || !(log_.attempting() || reading() || asks_witnesses()));
}

void ObjectProtocol::AppendTo(StateWords* words) const {
  log_.AppendTo(words);
  words->Add(static_cast<uint64_t>(alarm_) | uint64_t{held_back_} << 8 | uint64_t{reading()} << 9 |
             uint64_t{asks_witnesses()} << 10);
  if (reading()) read_->AppendTo(*group_, words);
  if (asks_witnesses()) recovery_->AppendTo(*group_, words);
}

}  // namespace paxosstore
