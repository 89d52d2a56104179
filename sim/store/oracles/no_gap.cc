#include "sim/store/oracles/no_gap.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/paxos/group.h"
#include "sim/store/oracles/requests_end.h"
#include "sim/store/oracles/waits.h"

namespace paxosstore::sim {
namespace {

// Returns true if a queue may be full while `requests` are open in the cluster. A forwarded request
// may be queued several times, and the store queues work of its own for each object.
bool MayBeOverloaded(const ShardOptions& settings, size_t requests, size_t objects) {
  return requests * 4 + objects * 2 >=
         std::min(settings.queue_per_object_max, settings.queue_total_max);
}

// Returns the time by which a node that is healthy from `fit` on has certainly run all its timers,
// even if its clock is slow. The world polls only once a second whether a node has lost its votes.
Instant SettledFrom(Instant fit, const GapBounds& bounds) {
  const Duration margin = std::max(bounds.healthy_for / 4, Seconds(1) - bounds.healthy_for);
  return fit == Instant() ? fit : fit + margin + bounds.timing.round_trip * 2;
}

// Returns true if a transfer in pieces may explain a wait of `bound` that ends `now`. With tiny
// pieces a transfer takes any number of round trips. This allowance does not apply to a scenario
// that has lowered the bound, because such a scenario knows the sizes of its transfers.
bool MayBeTransferring(const Waits& waits, const GapBounds& bounds, Duration bound, Instant now) {
  return waits.last_piece_at() + bound >= now && waits.last_piece_at() != Instant() &&
         bounds.silence >= BoundsOf(bounds.timing).silence;
}

}  // namespace

NoGap::NoGap(Judge* judge, const Placement* placement, const Health* health, GapBounds bounds)
    : judge_(judge),
      health_(health),
      bounds_(bounds),
      holders_(placement->shards()),
      waits_(std::make_unique<Waits>(bounds.timing)) {
  for (ShardId shard; shard.value() < placement->shards(); shard = shard.Next())
    OnMembers(shard, placement->InitialMembersOf(shard), Instant());
}

NoGap::~NoGap() = default;

void NoGap::OnSend(NodeId from, const Message& message, Instant now) {
  if (judging_) waits_->OnSend(from, message, now);
}

void NoGap::OnMembers(ShardId shard, const Configuration& members, Instant now) {
  std::vector<Holders> next;
  for (const SlotGroup& group : members.AllGroups()) {
    Instant fit;
    for (const Holders& earlier : holders_[shard.value()]) {
      if (!(earlier.group.slots & SlotSet(group.slots)).empty())
        fit = std::max(fit, MajorityFrom(earlier));
    }
    next.push_back({group, std::min(fit, now + bounds_.healthy_for), now});
  }
  holders_[shard.value()] = std::move(next);
}

const NoGap::Holders& NoGap::HoldersOf(ShardId shard, uint32_t slot) const {
  return *std::ranges::lower_bound(holders_[shard.value()], slot, {},
                                   [](const Holders& one) { return one.group.slots.last; });
}

Instant NoGap::FitFrom(NodeId node) const {
  const std::optional<Instant> healthy_from = health_->HealthyFrom(node);
  return healthy_from.has_value() ? *healthy_from + bounds_.healthy_for : Instant();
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

Instant NoGap::AllFrom(const Holders& holders) const {
  Instant fit = holders.not_before;
  for (const NodeId node : holders.group.nodes) fit = std::max(fit, FitFrom(node));
  return fit;
}

// Each node checks its free disk space before a heartbeat, and reports the result in the heartbeat.
bool NoGap::KnowsOfFullDisks(NodeId node, const Holders& holders, Instant now) const {
  const std::vector<NodeId>& members = holders.group.nodes;
  if (holders.since != Instant() || members.size() == 1 || !holders.group.Has(node)) return false;
  const Timing& timing = bounds_.timing;
  const Instant heard = now - timing.settings.heartbeat_every * 5 / 4 - timing.round_trip;
  size_t full = 0;
  for (const NodeId member : members) {
    if (health_->FullSince(member) <= heard) {
      ++full;
    } else if (FitFrom(member) > now) {
      return false;
    }
  }
  return full > members.size() / 2;
}

void NoGap::Note(const Holders& holders, Instant since, const Latencies& more) {
  latencies_[static_cast<size_t>(health_->Among(holders.group.nodes, since))].Add(more);
}

Answers::~Answers() {
  for (const auto& [ticket, connection] : connections_) no_gap_->waits_->Drop(ticket);
}

Answers::Asked Answers::Begin(const Request& request, Instant now) {
  const uint32_t slot = SlotOfObject(request.object);
  const NoGap::Holders& holders = no_gap_->HoldersOf(shard_, slot);
  const SlotGroup& group = holders.group;
  const bool is_pipelined =
      request.connection != 0 && std::ranges::any_of(connections_, [&](const auto& open) {
        return open.second == request.connection;
      });
  // A node forwards a request again and again while the queues of all replicas are full.
  Waits& waits = *no_gap_->waits_;
  const bool may_be_turned_away =
      (!group.Has(node_) || holders.since != Instant()) && waits.open() > 0 &&
      MayBeOverloaded(no_gap_->bounds_.timing.settings, waits.open(), /*objects=*/0);
  const Asked asked{.at = now,
                    .writes = std::ranges::any_of(request.commands, &model::Command::MayWrite),
                    .waits = MayWait(request) || is_pipelined || may_be_turned_away,
                    .lacks_room = std::ranges::any_of(request.commands, &model::Command::MayGrow) &&
                                  no_gap_->KnowsOfFullDisks(node_, holders, now),
                    .slot = slot,
                    .stream = group.slots.first,
                    .ticket = waits.Begin(request.object, node_, now),
                    .id = request.id,
                    .object = request.object};
  connections_[asked.ticket] = request.connection;
  // A group that results from a change of members has to serve if the cluster has served before.
  // Its earlier members may still have been bootstrapping, so their silence does not count.
  const bool has_served =
      group.since != ConfigurationId() &&
      std::ranges::any_of(streams_, [](const auto& one) { return one.second.has_answered; });
  Stream& stream = streams_[asked.stream];
  if (has_served && !std::exchange(stream.has_answered, true)) stream.silent_since = now;
  if (asked.waits) return asked;
  if (stream.open.empty()) stream.silent_since = now;
  stream.open.insert(slot);
  return asked;
}

void Answers::End(const Asked& asked, const Result& result, Instant now) {
  // The oracle "all requests end" reports a second answer, so it is ignored here.
  if (connections_.erase(asked.ticket) == 0) return;
  Stream& stream = streams_.at(asked.stream);
  const bool done = result.outcome == Outcome::kOk;
  if (done) Check(stream, now);
  const bool is_judged = stream.has_answered && !asked.waits;
  if (is_judged) CheckWait(asked, now);
  const WaitSummary wait = no_gap_->waits_->End(asked.ticket, now);
  const bool timed_out =
      !done && now - asked.at >= no_gap_->bounds_.timing.settings.request_timeout / 2;
  if (timed_out) no_gap_->timed_out_at_ = now;
  if (is_judged && IsUndisturbed(asked)) {
    if (asked.lacks_room && !wait.forwarded && (done || timed_out)) {
      no_gap_->judge_->Fail(
          NoGap::kName,
          "node " + ToString(node_) +
              " has not refused more data at once, although the disks of a majority are full"
              "\n  the request is " +
              RequestInWords(asked.id, asked.object));
    }
    if (SettledFrom(no_gap_->OwesFrom(node_, shard_, asked.slot), no_gap_->bounds_) <= asked.at) {
      CheckIdle(asked, wait, done);
      if (!timed_out) CheckRefusal(asked, wait, result, now);
    }
  }
  if (!asked.waits) stream.open.extract(asked.slot);
  if (!done) return;
  if (is_judged && no_gap_->OwesFrom(node_, shard_, asked.slot) <= asked.at) {
    const Duration took = now - asked.at;
    no_gap_->Note(no_gap_->HoldersOf(shard_, asked.slot), asked.at,
                  {.answers = 1, .sum = took, .slowest = took});
    CheckPace(asked, took);
  }
  // A node ends a cancelled wait by itself, which does not show that the replicas serve.
  if (!stream.has_answered && asked.waits && result.version == EntryId()) return;
  stream.silent_since = now;
  // The first heartbeats come at doubling intervals.
  if (!stream.has_answered)
    stream.started = now + std::min(now - Instant(), no_gap_->bounds_.healthy_for) +
                     no_gap_->bounds_.timing.settings.resend_after;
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
  const NoGap::Holders& holders = no_gap_->HoldersOf(shard_, *stream.open.begin());
  no_gap_->Note(holders, since, {.longest_gap = now - since});
  const GapBounds& bounds = no_gap_->bounds_;
  if (now - since <= bounds.silence) return;
  // A forwarder cannot retry some writes at another replica, so it waits for half of the request
  // time-out. Such a write may have been lost in the fault that has just ended.
  const Duration for_lost_write = bounds.timing.settings.request_timeout / 2 + bounds.silence / 4;
  if (!holders.group.Has(node_) && stream.silent_since < since &&
      now - stream.silent_since <= for_lost_write)
    return;
  if (MayBeTransferring(*no_gap_->waits_, bounds, bounds.silence, now)) return;
  no_gap_->judge_->Fail(NoGap::kName, "node " + ToString(node_) + " has answered no client for " +
                                          ToString(now - since) +
                                          ", although it is healthy, and so is a majority of the "
                                          "replicas of the requested objects"
                                          "\n  expected: an answer within " +
                                          ToString(bounds.silence));
}

void Answers::CheckWait(const Asked& asked, Instant now) {
  const Instant since = std::max(asked.at, no_gap_->OwesFrom(node_, shard_, asked.slot));
  // If an entry holds only a few requests, the requests ahead of this one may need several entries.
  const GapBounds& bounds = no_gap_->bounds_;
  const ShardOptions& settings = bounds.timing.settings;
  const size_t per_entry = std::clamp(settings.request_window / 2, 1u, settings.batch_commands_max);
  const auto entries_ahead = static_cast<int64_t>((no_gap_->waits_->open() - 1) / per_entry);
  const Duration bound = bounds.request + bounds.silence / 4 * entries_ahead;
  if (since >= now || now - since <= bound) return;
  if (MayBeTransferring(*no_gap_->waits_, bounds, bounds.request, now)) return;
  Fail(asked, "has waited for " + ToString(now - since) + " (" + ToString(bound) + " are allowed)");
}

bool Answers::IsUndisturbed(const Asked& asked) const {
  const Instant rare_until = no_gap_->rare_choices_until_;
  return no_gap_->bounds_.idle.has_value() && asked.at >= streams_.at(asked.stream).started &&
         (rare_until == Instant() || asked.at >= rare_until + no_gap_->bounds_.healthy_for);
}

bool Answers::MetChange(const Asked& asked) const {
  const Instant since = no_gap_->HoldersOf(shard_, asked.slot).since;
  return since != Instant() && asked.at < since + no_gap_->bounds_.healthy_for;
}

void Answers::CheckIdle(const Asked& asked, const WaitSummary& wait, bool done) {
  const NoGap::Holders& holders = no_gap_->HoldersOf(shard_, asked.slot);
  const GapBounds& bounds = no_gap_->bounds_;
  const ShardOptions& settings = bounds.timing.settings;
  const bool all_are_healthy = SettledFrom(no_gap_->AllFrom(holders), bounds) <= asked.at;
  // A node that forwards a request needs a time-out to skip a replica that has failed. After a
  // change of members, that replica may be a former member.
  if (wait.forwarded && (!done || !all_are_healthy || MetChange(asked))) return;
  // The log may sync the records of all requests one after another.
  Duration bound = *bounds.idle + bounds.timing.sync * static_cast<int64_t>(wait.crowd * 2);
  // With a small backlog, writes wait while an engine flushes what was applied together. Each small
  // segment of that flush needs several syncs.
  if (HasSmallBacklog(settings)) bound = bound + bounds.timing.sync * 96;
  // A read that begins during a trial round may ask only a failed replica at first. A replica keeps
  // only a few messages of a configuration that it does not know yet.
  if (!all_are_healthy || (MetChange(asked) && settings.internal_limit_max != UINT32_MAX))
    bound = bound + settings.resend_after * 2;
  if (wait.idle <= bound) return;
  Fail(asked, "has waited for " + ToString(wait.idle) +
                  " in which nothing happened to its object (" + ToString(bound) + " are allowed)");
}

void Answers::CheckRefusal(const Asked& asked, const WaitSummary& wait, const Result& result,
                           Instant now) {
  if (result.outcome != Outcome::kRefused || result.for_good) return;
  const GapBounds& bounds = no_gap_->bounds_;
  const ShardOptions& settings = bounds.timing.settings;
  if (MayBeOverloaded(settings, wait.crowd, no_gap_->waits_->objects())) return;
  // Proposals that have timed out take room in the backlog, which matters only if that is small.
  const Instant owes_from = no_gap_->OwesFrom(node_, shard_, asked.slot);
  const Instant trouble = std::max(owes_from, no_gap_->timed_out_at_);
  if (HasSmallBacklog(settings) && trouble != Instant() && asked.at < trouble + bounds.request)
    return;
  // A read of many elements is refused if its object changes and one of its keys expires.
  if (!asked.writes && !wait.alone && now > asked.at) return;
  // A node refuses the requests that it still has when it gives their slot away. A new member has
  // not yet learnt which of the others have free disk space.
  const NoGap::Holders& holders = no_gap_->HoldersOf(shard_, asked.slot);
  if (MetChange(asked) &&
      (!holders.group.Has(node_) || wait.forwarded || no_gap_->AllFrom(holders) > asked.at))
    return;
  Fail(asked, "was refused (" + result.reason + ")");
}

void Answers::Fail(const Asked& asked, const std::string& what) {
  no_gap_->judge_->Fail(NoGap::kName, std::string(asked.writes ? "a write" : "a read") +
                                          " at node " + ToString(node_) + " " + what +
                                          ", although the node is healthy, and so is a majority"
                                          "\n  the request is " +
                                          RequestInWords(asked.id, asked.object));
}

// A read takes one round trip. A write takes two, and three consecutive syncs: for the proposer's
// promise, for another replica's promise, and for the accepts. Each sync may have to wait for one
// that has just begun.
void Answers::CheckPace(const Asked& asked, Duration took) {
  const bool writes = asked.writes;
  if (!no_gap_->bounds_.full_pace) return;
  const Timing& timing = no_gap_->bounds_.timing;
  Duration bound = writes ? timing.round_trip * 2 + timing.sync * 6 : timing.round_trip;
  if (!no_gap_->HoldersOf(shard_, asked.slot).group.Has(node_)) bound = bound + timing.round_trip;
  std::bitset<kInARow>& slow = streams_.at(asked.stream).slow[writes ? 1 : 0];
  slow <<= 1;
  slow[0] = took > bound;
  if (slow.count() <= kInARow / 2) return;
  no_gap_->judge_->Fail(NoGap::kName, std::string("most ") + (writes ? "writes" : "reads") +
                                          " at node " + ToString(node_) + " take longer than " +
                                          ToString(bound) + ", the last one " + ToString(took) +
                                          ", although the node is healthy, and so is a majority"
                                          "\n  the request is " +
                                          RequestInWords(asked.id, asked.object));
}

}  // namespace paxosstore::sim
