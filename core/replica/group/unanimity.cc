#include "core/replica/group/unanimity.h"

#include <algorithm>

#include "core/base/sometimes.h"

namespace paxosstore {

bool Unanimity::IsPaused(NodeId node) const {
  const auto late = late_.find(node);
  return late != late_.end() && core_->Now() < late->second.until;
}

bool Unanimity::Suits(const ObjectLog& log, const Value& value) const {
  // The owner needs only a majority. But at entry 1 it has to sync before it sends.
  if (log.MayGoFast() && log.chosen() != EntryId()) return false;
  if (!core_->options.unanimous_writes || unanswered_ || !log.MayGoUnanimous()) return false;
  if (StringBytes(value) > kValueBytesMax) return false;
  if (core_->seam.store->data_format() < kDataFormatOfUnanimity) return false;
  return members_->AllTakeWrites(log.group()) &&
         std::ranges::none_of(log.group().Nodes(), [this](NodeId node) { return IsPaused(node); });
}

void Unanimity::OnLate(const ObjectLog& log, Duration took) {
  SOMETIMES(kThirdVoteLate);
  ++core_->stats.late_votes;
  const Group& group = log.group();
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    const bool has_voted = log.pending().view(i).accepted == log.pending().actual().accepted;
    // One stall makes many votes late.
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

void Unanimity::OnChosen(const ObjectLog& log) {
  if (log.chosen_value()->id.proposer != core_->seam.self) return;
  unanswered_ = false;
  if (late_.empty() || !log.chosen_ballot().IsUnanimous()) return;
  for (const NodeId node : log.group().Nodes()) {
    if (!IsPaused(node)) late_.erase(node);
  }
}

}  // namespace paxosstore
