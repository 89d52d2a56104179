#include "sim/oracles/no_gap.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/paxos/group.h"

namespace paxosstore::sim {

NoGap::NoGap(Judge* judge, const Placement* placement, const Health* health, GapBounds bounds)
    : judge_(judge), health_(health), bounds_(bounds), holders_(placement->shards()) {
  for (ShardId shard; shard.value() < placement->shards(); shard = shard.Next())
    OnMembers(shard, placement->FoundersOf(shard), Instant());
}

void NoGap::OnMembers(ShardId shard, const Configuration& members, Instant now) {
  std::vector<Holders> next;
  for (const SlotGroup& group : members.GroupsIn(SlotSet::All())) {
    Instant fit;
    for (const Holders& earlier : holders_[shard.value()]) {
      if (!(earlier.group.slots & SlotSet(group.slots)).empty())
        fit = std::max(fit, MajorityFrom(earlier));
    }
    next.push_back({group, std::min(fit, now + bounds_.well_for)});
  }
  holders_[shard.value()] = std::move(next);
}

const NoGap::Holders& NoGap::HoldersOf(ShardId shard, uint32_t slot) const {
  return *std::ranges::lower_bound(holders_[shard.value()], slot, {},
                                   [](const Holders& one) { return one.group.slots.last; });
}

Instant NoGap::FitFrom(NodeId node) const {
  const std::optional<Instant> well = health_->WellFrom(node);
  return well.has_value() ? *well + bounds_.well_for : Instant();
}

Instant NoGap::MajorityFrom(const Holders& holders) const {
  const std::vector<NodeId>& members = holders.group.nodes;
  std::array<Instant, kReplicasMax> fit;
  fit.fill(Health::kForEver);
  std::ranges::transform(members, fit.begin(), [this](NodeId node) { return FitFrom(node); });
  std::ranges::sort(fit);
  return std::max(std::min(fit[members.size() / 2], OtherZonesFrom(members)), holders.not_before);
}

Instant NoGap::OtherZonesFrom(const std::vector<NodeId>& members) const {
  if (zones_.empty() || members.size() != 4) return Health::kForEver;
  Instant fit;
  size_t alone = 0;
  for (const NodeId node : members) {
    const auto in_its_zone = [&](NodeId other) { return zones_.at(other) == zones_.at(node); };
    if (std::ranges::count_if(members, in_its_zone) > 1) continue;
    ++alone;
    fit = std::max(fit, FitFrom(node));
  }
  return alone == 2 ? fit : Health::kForEver;
}

Instant NoGap::OwesFrom(NodeId node, ShardId shard, uint32_t slot) const {
  if (!judging_) return Health::kForEver;
  return std::max(FitFrom(node), MajorityFrom(HoldersOf(shard, slot)));
}

void NoGap::Note(const Holders& holders, Instant since, const Latencies& more) {
  latencies_[static_cast<size_t>(health_->Among(holders.group.nodes, since))].Add(more);
}

Answers::Asked Answers::Begin(const Request& request, Instant now) {
  const uint32_t slot = SlotOfObject(request.object);
  const SlotGroup& group = no_gap_->HoldersOf(shard_, slot).group;
  const Asked asked{now, std::ranges::any_of(request.commands, &model::Command::MayWrite),
                    MayWait(request), slot, group.slots.first};
  // A group that was cut out of another one has served before.
  const bool has_served =
      group.since != ConfigurationId() &&
      std::ranges::any_of(streams_, [](const auto& one) { return one.second.has_answered; });
  Stream& stream = streams_[asked.stream];
  stream.has_answered |= has_served;
  if (stream.open.empty()) stream.silent_since = now;
  stream.open.insert(slot);
  return asked;
}

void Answers::End(const Asked& asked, bool done, Instant now) {
  Stream& stream = streams_.at(asked.stream);
  if (done) Check(stream, now);
  const bool is_judged = stream.has_answered && !asked.waits;
  if (is_judged) CheckWait(asked, now);
  stream.open.extract(asked.slot);
  if (!done) return;
  if (is_judged && no_gap_->OwesFrom(node_, shard_, asked.slot) <= asked.at) {
    const Duration took = now - asked.at;
    no_gap_->Note(no_gap_->HoldersOf(shard_, asked.slot), asked.at,
                  {.answers = 1, .sum = took, .slowest = took});
    CheckPace(asked, took);
  }
  stream.silent_since = now;
  stream.has_answered = true;
}

void Answers::Check(Instant now) {
  for (const auto& [first, stream] : streams_) Check(stream, now);
}

void Answers::Check(const Stream& stream, Instant now) {
  if (stream.open.empty() || !stream.has_answered) return;
  Instant since = stream.silent_since;
  for (const uint32_t slot : stream.open)
    since = std::max(since, no_gap_->OwesFrom(node_, shard_, slot));
  if (since >= now) return;
  no_gap_->Note(no_gap_->HoldersOf(shard_, *stream.open.begin()), since,
                {.longest_gap = now - since});
  if (now - since <= no_gap_->bounds_.silence) return;
  no_gap_->judge_->Fail(
      NoGap::kName,
      "node " + ToString(node_) + " has answered nobody for " + ToString(now - since) +
          ", although it is well, and so is a majority of those that hold what it is asked for");
}

void Answers::CheckWait(const Asked& asked, Instant now) {
  const Instant since = std::max(asked.at, no_gap_->OwesFrom(node_, shard_, asked.slot));
  if (since >= now || now - since <= no_gap_->bounds_.request) return;
  no_gap_->judge_->Fail(NoGap::kName, std::string(asked.writes ? "a write" : "a read") +
                                          " at node " + ToString(node_) + " has waited for " +
                                          ToString(now - since) +
                                          ", although the node is well, and so is a majority");
}

// A read takes one round trip. A write takes two, and three syncs one after the other: the own
// promise, another's promise, the accepts. Each may have to wait for one that has just begun.
void Answers::CheckPace(const Asked& asked, Duration took) {
  const bool writes = asked.writes;
  const std::optional<GapBounds::Pace>& pace = no_gap_->bounds_.pace;
  if (!pace.has_value()) return;
  Duration bound = writes ? pace->round_trip * 2 + pace->sync * 6 : pace->round_trip;
  if (!no_gap_->HoldersOf(shard_, asked.slot).group.Has(node_)) bound = bound + pace->round_trip;
  std::bitset<kInARow>& slow = streams_.at(asked.stream).slow[writes ? 1 : 0];
  slow <<= 1;
  slow[0] = took > bound;
  if (slow.count() <= kInARow / 2) return;
  no_gap_->judge_->Fail(NoGap::kName, std::string("most ") + (writes ? "writes" : "reads") +
                                          " at node " + ToString(node_) + " take longer than " +
                                          ToString(bound) + ", the last one " + ToString(took) +
                                          ", although it is well, and so is a majority");
}

}  // namespace paxosstore::sim
