#include "core/replica/context/unanimity.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore {
namespace {

constexpr FailureDetector::Service kVotes = FailureDetector::Service::kWrites;
constexpr Duration kLagDecaysEvery = Milliseconds(20);

}  // namespace

bool Unanimity::IsPaused(NodeId node) const {
  return health_->detector.IsAvoided(node, kVotes, core_->Now());
}

bool Unanimity::Suits(const ObjectLog& log, const Value& value) const {
  // The owner of the entry skips the prepare and needs only a majority. But at entry 1 it has to
  // sync before it sends.
  if (log.MayGoFast() && !log.IsUnwritten()) return false;
  if (StringBytes(value) > kValueBytesMax) return false;
  return log.MayGoUnanimous() && Suits(log.group());
}

bool Unanimity::Suits(const Group& group) const {
  return core_->options.unanimous_writes && !unanswered_ && health_->AllTakeWrites(group) &&
         std::ranges::none_of(group.Nodes(), [this](NodeId node) { return IsPaused(node); });
}

Duration Unanimity::Timeout(Duration took) const {
  const bool knows_lag = lag_.has_value() && !PLANTED_BUG(kThirdVoteGetsRoundTrip);
  return (knows_lag ? std::min(took, *lag_ * 2) : took) + Milliseconds(1);
}

// Votes arrive in batches, so a long lag decays at most once per kLagDecaysEvery, not with each
// vote.
void Unanimity::NoteLag(Duration lag) {
  lag_ = std::max(lag, lag_.value_or(lag));
  if (core_->TimeOfTurn() < lag_fades_at_) return;
  lag_fades_at_ = core_->TimeOfTurn() + kLagDecaysEvery;
  lag_ = *lag_ - (*lag_ - lag) / 16;
}

void Unanimity::OnLate(const ObjectLog& log, Duration took) {
  OnLate(log.group(), log.pending().VotersAt(log.pending().actual().accepted), 1, took);
}

void Unanimity::OnLate(const Group& group, ReplicaSet voters, size_t count, Duration took) {
  SOMETIMES(kThirdVoteLate);
  DECISION(CurrentObject(), "stops waiting for the third vote after {} (its usual lag: {})", took,
           lag_);
  core_->stats.late_votes += count;
  NoteLag(took);
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i != group.self && !voters[i])
      health_->detector.OnLate(group.nodes[i], kVotes, core_->Now(), /*at_least=*/took * 2);
  }
}

void Unanimity::OnPassedBy(NodeId node) {
  health_->detector.OnReportedLate(node, kVotes, core_->Now());
}

void Unanimity::OnUnanswered(const ObjectLog& log) {
  unanswered_ |= log.attempting() && log.pending().actual().promised.IsUnanimous();
}

void Unanimity::OnChosen(const ObjectLog& log, Instant two_voted_at) {
  CHECK(log.chosen_value() != nullptr);
  if (log.chosen_value()->id.proposer == core_->seam.self)
    OnOwnChosen(log.group(), log.chosen_ballot(), two_voted_at);
}

void Unanimity::OnOwnChosen(const Group& group, Ballot ballot, Instant two_voted_at) {
  unanswered_ = false;
  if (!ballot.IsUnanimous()) return;
  NoteLag(two_voted_at == Instant() ? Duration() : core_->Now() - two_voted_at);
  for (const NodeId node : group.Nodes()) {
    if (!IsPaused(node)) health_->detector.OnServed(node, kVotes, core_->Now());
  }
}

}  // namespace paxosstore
