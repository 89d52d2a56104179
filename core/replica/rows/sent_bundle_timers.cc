// The part of SentBundles that handles late answers. Only speed depends on it.
#include <algorithm>
#include <bit>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/replica/rows/sent_bundles.h"

namespace paxosstore {
namespace {

// Returns the open items that have the vote of this replica and of another one.
ItemSet ItemsWithTwoVotes(const SentBundle& bundle) {
  const Group& group = *bundle.group;
  ItemSet of_others = 0;
  for (ReplicaIndex i = 0; i < group.size; ++i)
    of_others |= i == group.self ? 0 : bundle.answers[i];
  return bundle.open & bundle.answers[group.self] & of_others;
}

// Returns the replicas that have answered all of `items`.
ReplicaSet AnswerersOf(const SentBundle& bundle, ItemSet items) {
  return bundle.group->Where([&](ReplicaIndex i) { return (items & ~bundle.answers[i]) == 0; });
}

// Only an Object times requests out, so open items are promoted well before their deadline.
Instant PromotionTimeOf(const SentBundle& bundle, const ShardOptions& options) {
  return bundle.deadline - options.request_timeout / 4;
}

}  // namespace

Duration SentBundles::ResendDelay() const {
  return BUGGIFY(kResendAtOnce) ? Microseconds(50) : core_->options.resend_after;
}

void SentBundles::AwaitThirdVote(SentBundle& bundle) {
  if (bundle.two_voted_at != Instant() || ItemsWithTwoVotes(bundle) == 0) return;
  const Instant now = bundle.two_voted_at = core_->Now();
  STEP(SetTimer(bundle, now + objects_->unanimity.Timeout(now - bundle.sent_at)),
       kThirdVoteAwaited);
}

void SentBundles::SetTimer(SentBundle& bundle, Instant at) {
  if (bundle.open != 0) at = std::min(at, PromotionTimeOf(bundle, core_->options));
  Executor& executor = *core_->seam.executor;
  executor.Cancel(bundle.timer);
  bundle.timer = executor.After(std::max(at - core_->Now(), Duration()),
                                core_->Guarded([this, &bundle] { OnTimer(bundle); }));
}

void SentBundles::OnTimer(SentBundle& bundle) {
  const Instant now = core_->Now();
  if (bundle.open != 0 && !bundle.awaits_disk && now < PromotionTimeOf(bundle, core_->options)) {
    if (bundle.two_voted_at != Instant()) {
      FallBack(bundle);
    } else if (Resend(bundle)) {
      return SetTimer(bundle, bundle.resend_at);
    }
  }
  ForEachItem(bundle.open, [&](size_t i) {
    if (core_->failed) return;
    SOMETIMES(kBundleTimedOut);
    DECISION(bundle.rows[i]->name, "has no quorum {} after it sent bundle {}", now - bundle.sent_at,
             bundle.message.number);
    Object* const object = objects_->Get(std::string(bundle.rows[i]->name));
    if (object != nullptr && object->protocol.alarm() == Alarm::kThirdVote)
      objects_->forms.ExpireAlarm(*object);
  });
  // An old bundle is freed even if Objects still wait. They get answers to their own resends.
  if (now - bundle.sent_at > core_->options.request_timeout) bundle.promoted = 0;
  SetTimer(bundle, now + std::max(now - bundle.sent_at, core_->options.resend_after));
  ForgetIfFinished(bundle);
}

// Prepares the items that lack only their third vote.
void SentBundles::FallBack(SentBundle& bundle) {
  const ItemSet late = ItemsWithTwoVotes(bundle);
  if (late == 0 || !MayPrepare()) return;
  SOMETIMES(kBundleFellBack);
  const DecisionScope scope(bundle.rows[static_cast<size_t>(std::countr_zero(late))]->name);
  objects_->unanimity.OnLate(*bundle.group, AnswerersOf(bundle, late),
                             static_cast<size_t>(std::popcount(late)),
                             core_->Now() - bundle.sent_at);
  BeginNextPhase(bundle, late);
}

// Sends the bundle to the replicas whose answers are missing, if they are overdue, and sets the
// time of the next resend. Returns false if Objects should repeat the open items instead.
bool SentBundles::Resend(SentBundle& bundle) {
  const Group& group = *bundle.group;
  const Instant now = core_->Now();
  const Duration waited = now - bundle.sent_at;
  if (bundle.asked.count() < group.size) {
    SOMETIMES(kBundleHedged);
    ++core_->stats.resends;
    SendTo(bundle, group.Where([&](ReplicaIndex i) { return !bundle.asked[i]; }));
    bundle.resend_at = now + ResendDelay();
    return true;
  }
  if (const Duration left =
          members_->health.TimeLeft(group, waited, bundle.resend_at, !bundle.message.reads());
      left > Duration()) {
    bundle.resend_at = now + left;
    return true;
  }
  // The bundle also has the items that are no longer open. After a loss of data, this replica must
  // not repeat what it has said about those.
  if (bundle.incarnation != group.incarnation || !AreRowsUsable(*core_, *members_)) return false;
  const auto open = static_cast<size_t>(std::popcount(bundle.open));
  if (open == 1 || open * 2 < bundle.rows.size() || !MayPrepare()) return false;
  SOMETIMES(kBundleResent);
  const ReplicaSet answered = AnswerersOf(bundle, bundle.open);
  DECISION(kWholeNode, "sends bundle {} again after {}: only nodes {} have answered",
           bundle.message.number, waited, group.NodesIn(answered));
  ++core_->stats.resends;
  objects_->unanimity.OnUnanswered(bundle.message.ballot);
  if (bundle.message.prepares && open < bundle.rows.size()) {
    // A prepare reports its sender's state, which is outdated for the items that have left.
    Send(MoveItems(bundle, bundle.open, /*prepares=*/true));
  } else {
    SendTo(bundle, bundle.asked & ~answered);
  }
  // The interval doubles as that of an Object does.
  const Duration interval_max =
      std::max(core_->options.resend_after * 14, members_->health.ResendTimeout(group));
  bundle.resend_at = now + std::min(waited + ResendDelay(), interval_max);
  return true;
}

}  // namespace paxosstore
