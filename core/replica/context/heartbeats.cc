#include "core/replica/context/heartbeats.h"

#include <algorithm>
#include <memory>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

// The known lengths of the peers' logs are persisted once one of them has grown by more than this
// many records.
constexpr auto kRecordsUnwritten = THRESHOLD(kUnsavedLogLength, uint64_t{100});
// An operator's tool may need seconds to ask again, while it waits for nodes that are down.
constexpr auto kPollFor = THRESHOLD(kProgressPollAge, Seconds(30));

}  // namespace

void Heartbeats::Start() {
  if (members_->groups.alone()) return;
  members_->health.send_probe = [this](NodeId node) {
    Send(node, /*asks=*/false, /*probes=*/true);
  };
  core_->seam.store->LookForRoom();
  SendAll();
  PollAgain();
  WriteHeardLogs();
  core_->seam.executor->After(pause_, core_->Guarded([this] { Start(); }));
  pause_ = ExponentialBackoff{.first = {}, .most = core_->options.heartbeat_every}.After(pause_);
}

void Heartbeats::SendAll() {
  for (const NodeId node : members_->groups.neighbours())
    Send(node, /*asks=*/false, members_->health.WantsProbe(node, /*received=*/nullptr));
}

void Heartbeats::Poll(NodeId node) {
  if (!members_->spoken_as.contains(node) || members_->groups.IsNeighbour(node)) return;
  const Polled now{members_->configuration.id, core_->Now()};
  const auto [last, is_new] = polled_.try_emplace(node, now);
  const bool is_under_way = !is_new && last->second.in == now.in &&
                            now.at - last->second.at < core_->options.resend_after;
  if (is_under_way) return;
  last->second = now;
  Send(node, /*asks=*/true);
}

void Heartbeats::PollAgain() {
  std::erase_if(polled_, [this](const auto& one) {
    return one.second.in != members_->configuration.id || core_->Now() - one.second.at > kPollFor;
  });
  for (const auto& [node, polled] : polled_) Send(node, /*asks=*/true);
}

void Heartbeats::Send(NodeId node, bool asks, bool probes, Instant answers_probe) {
  Heartbeat beat;
  // A rejoining replica sends under the generation that the receiver knows. That may be the
  // generation of its replacement, whose data directory would look outdated if it were compared
  // with the length of this log.
  if (members_->spoken_as.at(node) == members_->generations->own)
    beat.log_upto = core_->seam.store->durable_upto();
  beat.known = members_->generations->Of(node);
  beat.known_upto = members_->generations->LogOf(node);
  beat.hears = members_->health.ReceivesFrom(node);
  told_unheard_.erase(node);
  if (!beat.hears && !asks) told_unheard_.insert(node);
  DECISION_IF(!beat.hears, kWholeNode, "tells node {} that it hears nothing from it", node);
  beat.votes = members_->generations->knows_all;
  beat.has_room = core_->seam.store->HasRoom();
  beat.echo = members_->wall_clock.ClockOf(node);
  beat.shown = core_->seam.clock->WallNow();
  beat.first = asks || !members_->health.HasMet(node);
  if (probes) beat.probe = members_->health.BeginProbe(node);
  beat.answers_probe = answers_probe;
  beat.disk_delay = core_->backlog.DiskDelay();
  members_->Send(node, std::make_shared<const Message>(beat));
}

void Heartbeats::Receive(NodeId from, Generation generation, const Heartbeat& beat) {
  members_->Receive(from, generation, beat);
  // A replica that believes its messages are not arriving refuses its clients, so it must learn at
  // once that they arrive again.
  const bool is_back = told_unheard_.contains(from) && !PLANTED_BUG(kReturnAwaitsHeartbeat);
  DECISION_IF(told_unheard_.contains(from), kWholeNode, "hears node {} again (answers at once: {})",
              from, beat.first || is_back);
  const bool probes = members_->health.WantsProbe(from, &beat);
  // The sender may need what this replica remembers about it before it can vote.
  if (beat.first || is_back || beat.probe != Instant() || probes)
    Send(from, /*asks=*/false, probes, beat.probe);
  // Record the log length even if the sender does not know all objects yet, because the votes that
  // it has cast count. But a replica with an empty disk may yet accept another disk of the sender
  // as new, and must not then compare that disk's log with this one.
  const bool is_empty = members_->generations->blank != 0 && !PLANTED_BUG(kEmptyDiskRemembersLogs);
  if (generation == members_->generations->Of(from) && !is_empty) {
    DECISION_IF(members_->generations->LogOf(from) == 0 && beat.log_upto > 0, kWholeNode,
                "first notes that the log of node {} has {} records (its own disk is empty: {})",
                from, beat.log_upto, members_->generations->blank != 0);
    members_->generations.LearnLogLength(from, beat.log_upto);
  }
  if (!members_->generations.rejoining() &&
      IsOutdated(members_->generations->own, beat.known, beat.known_upto))
    StopAsOutdated(from);
}

bool Heartbeats::IsOutdated(Generation own, Generation known, uint64_t known_upto) const {
  DECISION_IF(known != own || known_upto > core_->seam.store->durable_upto(), kWholeNode,
              "checks whether its data is stale: it has generation {} with {} records, and a peer "
              "knows {} with {}",
              own, core_->seam.store->durable_upto(), known, known_upto);
  if (PLANTED_BUG(kOldFolderBelieved)) return false;
  return known > own || (known == own && known_upto > core_->seam.store->durable_upto());
}

void Heartbeats::StopAsOutdated(NodeId witness) {
  SOMETIMES(kOldFolderFound);
  DECISION(kWholeNode, "stops: node {} has seen newer data of this node", witness);
  core_->Fail(absl::AbortedError("the data directory is stale: node " + ToString(witness) +
                                 " has seen newer data of this node"));
}

// Persists the known lengths of the peers' logs. They may lag by kRecordsUnwritten records; a
// replica that has lost more than that is still detected.
void Heartbeats::WriteHeardLogs() {
  if (members_->generations.rejoining()) return;
  const Generations& written = core_->seam.store->generations();
  const bool longer = std::ranges::any_of(members_->groups.neighbours(), [&](NodeId node) {
    return CROSSES(kUnsavedLogLength,
                   members_->generations->LogOf(node) > written.LogOf(node) + kRecordsUnwritten);
  });
  if (longer) members_->generations.Write([] {});
}

}  // namespace paxosstore
