#include "sim/oracles/no_gap.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/paxos/group.h"

namespace paxosstore::sim {

void NoGap::OnMembers(ShardId shard, std::vector<NodeId> members, Instant now) {
  const Instant not_before = std::min(MajorityFrom(shard), now + bounds_.well_for);
  changed_[shard] = {std::move(members), not_before};
}

const std::vector<NodeId>& NoGap::MembersOf(ShardId shard) const {
  const auto changed = changed_.find(shard);
  return changed == changed_.end() ? placement_->ReplicasOf(shard) : changed->second.members;
}

Instant NoGap::FitFrom(NodeId node) const {
  const std::optional<Instant> well = health_->WellFrom(node);
  return well.has_value() ? *well + bounds_.well_for : Instant();
}

Instant NoGap::MajorityFrom(ShardId shard) const {
  const std::vector<NodeId>& members = MembersOf(shard);
  std::array<Instant, kReplicasMax> fit;
  fit.fill(Health::kForEver);
  std::ranges::transform(members, fit.begin(), [this](NodeId node) { return FitFrom(node); });
  std::ranges::sort(fit);
  const auto changed = changed_.find(shard);
  return std::max(fit[members.size() / 2],
                  changed == changed_.end() ? Instant() : changed->second.not_before);
}

Instant NoGap::OwesFrom(NodeId node, ShardId shard) const {
  if (!judging_) return Health::kForEver;
  return std::max(FitFrom(node), MajorityFrom(shard));
}

void NoGap::Note(ShardId shard, Instant since, const Latencies& more) {
  latencies_[static_cast<size_t>(health_->Among(MembersOf(shard), since))].Add(more);
}

Answers::Asked Answers::Begin(const Request& request, Instant now) {
  if (open_++ == 0) silent_since_ = now;
  return {now, std::ranges::any_of(request.commands, &model::Command::MayWrite), MayWait(request)};
}

void Answers::End(const Asked& asked, bool done, Instant now) {
  if (done) Check(now);
  if (has_answered_ && !asked.waits) CheckWait(asked, now);
  --open_;
  if (!done) return;
  if (has_answered_ && !asked.waits && no_gap_->OwesFrom(node_, shard_) <= asked.at) {
    const Duration took = now - asked.at;
    no_gap_->Note(shard_, asked.at, {.answers = 1, .sum = took, .slowest = took});
    CheckPace(asked.writes, took);
  }
  silent_since_ = now;
  has_answered_ = true;
}

void Answers::Check(Instant now) {
  if (open_ == 0 || !has_answered_) return;
  const Instant since = std::max(silent_since_, no_gap_->OwesFrom(node_, shard_));
  if (since >= now) return;
  no_gap_->Note(shard_, since, {.longest_gap = now - since});
  if (now - since <= no_gap_->bounds_.silence) return;
  no_gap_->judge_->Fail(
      NoGap::kName,
      "node " + ToString(node_) + " has answered nobody for " + ToString(now - since) +
          ", although it is well, and so is a majority of those that hold what it is asked for");
}

void Answers::CheckWait(const Asked& asked, Instant now) {
  const Instant since = std::max(asked.at, no_gap_->OwesFrom(node_, shard_));
  if (since >= now || now - since <= no_gap_->bounds_.request) return;
  no_gap_->judge_->Fail(NoGap::kName, std::string(asked.writes ? "a write" : "a read") +
                                          " at node " + ToString(node_) + " has waited for " +
                                          ToString(now - since) +
                                          ", although the node is well, and so is a majority");
}

// A read takes one round trip. A write takes two, and three syncs one after the other: the own
// promise, another's promise, the accepts. Each may have to wait for one that has just begun.
void Answers::CheckPace(bool writes, Duration took) {
  const std::optional<GapBounds::Pace>& pace = no_gap_->bounds_.pace;
  if (!pace.has_value()) return;
  Duration bound = writes ? pace->round_trip * 2 + pace->sync * 6 : pace->round_trip;
  if (std::ranges::count(no_gap_->MembersOf(shard_), node_) == 0) bound = bound + pace->round_trip;
  std::bitset<kInARow>& slow = slow_[writes ? 1 : 0];
  slow <<= 1;
  slow[0] = took > bound;
  if (slow.count() <= kInARow / 2) return;
  no_gap_->judge_->Fail(NoGap::kName, std::string("most ") + (writes ? "writes" : "reads") +
                                          " at node " + ToString(node_) + " take longer than " +
                                          ToString(bound) + ", the last one " + ToString(took) +
                                          ", although it is well, and so is a majority");
}

}  // namespace paxosstore::sim
