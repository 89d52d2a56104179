#include "core/replica/objects/alarms.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/replica/objects/backoff.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {
namespace {

// Returns the highest ballot that any replica is known to have promised for the pending entry.
Ballot HighestPromise(const ObjectLog& log) {
  Ballot highest = log.pending().actual().promised;
  for (ReplicaIndex i = 0; i < log.group().size; ++i)
    highest = std::max(highest, log.pending().view(i).promised);
  return highest;
}

// Returns the other member whose ballot is the highest promised one, if any.
std::optional<ReplicaIndex> RivalOf(const ObjectLog& log) {
  const Group& group = log.group();
  const Ballot highest = HighestPromise(log);
  if (highest.replica == group.SelfId() || !group.Contains(highest.replica)) return std::nullopt;
  return group.IndexOf(highest.replica);
}

// Shortens a long resend interval by up to an eighth, depending on the object. Objects whose
// messages a full connection has dropped together would otherwise overflow it again in each round.
Duration WithJitter(Duration interval, const Object& object, const ShardOptions& options) {
  if (interval < options.resend_after * 4) return interval;
  return interval - interval / 8 / int64_t{kSlots} * int64_t{SlotOfObject(object.name)};
}

}  // namespace

void Alarms::Set(Object& object, const ProtocolStep::SetAlarm& set) {
  CHECK(set.alarm != Alarm::kNone);
  if (set.alarm == Alarm::kThirdVote) object.host.two_voted_at = core_->Now();
  if (set.alarm == Alarm::kRetry) {
    ++core_->stats.preempted;
    AskHowFar(object);
  }
  Stop(object);
  if (set.wait.kind == Wait::Kind::kBackoff) return BackOff(object, set);
  const Duration wait = TimeFor(object, set);
  DECISION(object.name, "sets a timer of {} to {}", wait, set.alarm);
  if (set.wait.kind == Wait::Kind::kAnswer) return AwaitAnswers(object, /*waited=*/{}, wait);
  object.host.timer =
      core_->seam.executor->After(wait, core_->Guarded([this, &object] { OnAlarm(object); }));
}

// Resends after `wait`, or later if the round trips or the budget demand it. These are consulted
// only when the timer expires, so an answer in time costs nothing.
void Alarms::AwaitAnswers(Object& object, Duration waited, Duration wait) {
  const Instant now = core_->TimeOfTurn();
  const auto on_end = [this, &object, since = now - waited,
                       due = now + std::max(wait, Duration())] {
    const Duration total = core_->Now() - since;
    objects_->Touch(object);
    object.host.timer = TimerId();
    const Duration left =
        members_->health.TimeLeft(object.log().group(), total, due, object.log().attempting());
    if (left == Duration()) return budget_.Resend(object);
    DECISION(object.name, "waits another {} for answers, because peers are far or slow", left);
    AwaitAnswers(object, total, left);
  };
  object.host.timer = core_->seam.executor->After(wait, core_->Guarded(on_end));
}

// Waits for a backoff before the next attempt. If a majority is far away, the backoff is barely
// random: three proposers would wake in turn and preempt each other. So a rival proposer that has
// started in the meantime gets its full time too.
void Alarms::BackOff(Object& object, const ProtocolStep::SetAlarm& set) {
  const auto on_end = [this, &object, set, awaited = HighestPromise(object.log())] {
    const bool has_new_rival =
        HighestPromise(object.log()) > awaited && !PLANTED_BUG(kNewRivalNotAwaited);
    if (has_new_rival && TimeForWinner(core_->options, members_->health.RoundTrip(
                                                           object.log().group())) > Duration()) {
      SOMETIMES(kNewRivalAwaited);
      return BackOff(object, set);
    }
    OnAlarm(object);
  };
  const Duration wait = TimeFor(object, set);
  DECISION(object.name, "backs off for {} to {} (mean: {}, highest promise: {}, silent: {})", wait,
           set.alarm, set.wait.mean, HighestPromise(object.log()),
           object.log().group().NodesIn(members_->health.Silent(object.log().group())));
  object.host.timer = core_->seam.executor->After(wait, core_->Guarded(on_end));
}

void Alarms::Stop(Object& object) {
  if (object.host.timer == TimerId()) return Unlink<ResendTag>(object);
  core_->seam.executor->Cancel(object.host.timer);
  object.host.timer = TimerId();
}

// Sends queries to measure the round-trip times that the backoff needs. A peer with an older
// protocol answers no probes.
void Alarms::AskHowFar(Object& object) {
  const Group& group = object.log().group();
  const Instant overdue = core_->Now() - core_->options.resend_after;
  ReplicaSet unknown;
  for (ReplicaIndex i = 0; i < group.size; ++i)
    unknown[i] =
        i != group.self && members_->health.detector.NeedsMeasurement(group.nodes[i], overdue);
  if (unknown.any())
    objects_->sender.Ask(object,
                         ProtocolStep::Ask{unknown, core_->NextRound(), /*for_read=*/false});
}

void Alarms::OnAlarm(Object& object) {
  object.host.timer = TimerId();
  const Alarm alarm = object.protocol.alarm();
  const DecisionScope scope(object.name);
  DECISION(object.name, "wakes on its timer to {} (highest promise: {})", alarm,
           HighestPromise(object.log()));
  if (alarm == Alarm::kRecovery) return AskWitnessesAgain(object);
  if (alarm == Alarm::kResend) {
    ++core_->stats.resends;
    unanimity_->OnUnanswered(object.log());
  }
  if (alarm == Alarm::kRetry) AskRival(object);
  if (alarm == Alarm::kThirdVote)
    unanimity_->OnLate(object.log(), core_->Now() - object.host.proposed_at);
  ProtocolStep step;
  if (!object.protocol.OnAlarm(step)) return;
  if (alarm == Alarm::kHoldBack) return core_->scheduler->Advance(object);
  if (alarm == Alarm::kRetry || alarm == Alarm::kThirdVote) ++core_->stats.prepares;
  if (alarm == Alarm::kTrial) ++core_->stats.trial_rounds;
  objects_->CarryOut(object, std::move(step));
}

void Alarms::AskWitnessesAgain(Object& object) {
  ProtocolStep step;
  object.protocol.AskAgain(/*awaited=*/object.HasQueued(), step);
  objects_->Do(object, step);
}

// Probes a rival that has not finished in time. If it stays silent, it gets no further backoff.
void Alarms::AskRival(Object& object) {
  const std::optional<ReplicaIndex> rival = RivalOf(object.log());
  if (!rival.has_value()) return;
  members_->health.detector.ExpectAnswer(object.log().group().nodes[*rival], core_->TimeOfTurn());
  objects_->sender.Ask(
      object, ProtocolStep::Ask{ReplicaSet().set(*rival), core_->NextRound(), /*for_read=*/false});
}

// A silent rival cannot finish, so it gets no backoff, except after a second conflict: two
// proposers that cannot reach each other would preempt each other forever via a third replica.
bool Alarms::RivalIsSilent(const Object& object, const ProtocolStep::SetAlarm& set) const {
  const ObjectLog& log = object.log();
  if (set.alarm != Alarm::kRetry)
    return members_->health.IsSilent(log.pending().actual().accepted.replica);
  const std::optional<ReplicaIndex> rival = RivalOf(log);
  const bool is_silent = rival.has_value() && object.protocol.conflicts() <= 1 &&
                         members_->health.Silent(log.group())[*rival];
  SOMETIMES_IF(is_silent, kSilentRivalNotAwaited);
  return is_silent && !PLANTED_BUG(kDeafRivalAwaited);
}

Duration Alarms::TimeFor(const Object& object, const ProtocolStep::SetAlarm& set) const {
  switch (set.wait.kind) {
    case Wait::Kind::kHedge:
      return members_->health.AnswerTime(object.log().group());
    case Wait::Kind::kAnswer:
      if (BUGGIFY(kResendAtOnce)) return Microseconds(50);
      return WithJitter(set.wait.mean, object, core_->options);
    case Wait::Kind::kThirdVote:
      return unanimity_->Timeout(core_->Now() - object.host.proposed_at);
    case Wait::Kind::kBackoff:
      break;
  }
  // The two phases of a rival wait in queues for three syncs, which a round trip does not include.
  const Duration for_queues = members_->health.QueueDelay(object.log().group()) * 3;
  if (for_queues == Duration() && RivalIsSilent(object, set)) {
    SOMETIMES(kProposerNotAwaited);
    return {};
  }
  const bool preferred = members_->Preferred(object.name) == core_->seam.self;
  // A competing proposer whose prepare has arrived needs two more syncs to finish.
  const Duration for_disks = members_->health.DiskDelay(object.log().group()) * 2;
  return BackoffDelay(core_->options, *core_->seam.random, object, preferred, set.wait.mean) +
         std::max(for_queues, for_disks) +
         TimeForWinner(core_->options, members_->health.RoundTrip(object.log().group()));
}

}  // namespace paxosstore
