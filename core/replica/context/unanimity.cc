#include "core/replica/context/unanimity.h"

#include <algorithm>

#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore {

bool Unanimity::IsPaused(NodeId node) const {
  const auto late = late_.find(node);
  return late != late_.end() && core_->Now() < late->second.until;
}

bool Unanimity::Suits(const ObjectLog& log, const Value& value) const {
  // The owner needs only a majority. But at entry 1 it has to sync before it sends.
  if (log.MayGoFast() && !log.IsUnwritten()) return false;
  if (!core_->options.unanimous_writes || unanswered_ || !log.MayGoUnanimous()) return false;
  if (StringBytes(value) > core_->options.CappedBytes(kValueBytesMax)) return false;
  if (core_->seam.store->data_format() < kDataFormatOfUnanimity) return false;
  return members_->AllTakeWrites(log.group()) &&
         std::ranges::none_of(log.group().Nodes(), [this](NodeId node) { return IsPaused(node); });
}

Duration Unanimity::Timeout(Duration took) const {
  const bool knows_lag = lag_.has_value() && !PLANTED_BUG(kThirdVoteGetsRoundTrip);
  return (knows_lag ? std::min(took, *lag_ * 2) : took) + Milliseconds(1);
}

// Votes arrive in batches, so a long lag decays at most once per kPauseLeast, not with each vote.
void Unanimity::NoteLag(Duration lag) {
  lag_ = std::max(lag, lag_.value_or(lag));
  if (core_->TimeOfTurn() < lag_fades_at_) return;
  lag_fades_at_ = core_->TimeOfTurn() + kPauseLeast;
  lag_ = *lag_ - (*lag_ - lag) / 16;
}

void Unanimity::OnLate(const ObjectLog& log, Duration took) {
  SOMETIMES(kThirdVoteLate);
  ++core_->stats.late_votes;
  NoteLag(took);
  const Group& group = log.group();
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    const bool has_voted = log.pending().view(i).accepted == log.pending().actual().accepted;
    // One stall makes many votes late, so a pause that is already running is not extended.
    if (i == group.self || has_voted || IsPaused(group.nodes[i])) continue;
    Pause& pause = late_[group.nodes[i]];
    pause.length = std::min(std::max({kPauseLeast, took * 2, pause.length * 4}), kPauseMost);
    pause.until = core_->Now() + pause.length;
  }
}

void Unanimity::OnPassedBy(NodeId node) {
  Instant& until = late_[node].until;
  until = std::max(until, core_->Now() + kPauseLeast);
}

void Unanimity::OnUnanswered(const ObjectLog& log) {
  unanswered_ |= log.attempting() && log.pending().actual().promised.IsUnanimous();
}

void Unanimity::OnChosen(const ObjectLog& log, Instant two_voted_at) {
  if (log.chosen_value()->id.proposer != core_->seam.self) return;
  unanswered_ = false;
  if (!log.chosen_ballot().IsUnanimous()) return;
  NoteLag(two_voted_at == Instant() ? Duration() : core_->Now() - two_voted_at);
  for (const NodeId node : log.group().Nodes()) {
    if (!IsPaused(node)) late_.erase(node);
  }
}

}  // namespace paxosstore
