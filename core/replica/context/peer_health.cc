#include "core/replica/context/peer_health.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "absl/container/inlined_vector.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr auto kManyQueries = THRESHOLD(kUnansweredQueries, uint64_t{32});

// Returns how long an answer may take because of queueing. With many queries in flight, an answer
// is late because it waits behind the others. If even the nearest replicas take that long, asking
// more replicas only adds to the load.
Duration QueueTime(const PeerHealth& health, const Group& group, const ShardOptions& options) {
  if (health.detector.backlog() < kManyQueries.value()) return health.QueueDelay(group) * 2;
  const Duration time = health.RoundTrip(group) * 2;
  return time <= options.resend_after ? time : std::min(time, health.ResendTimeout(group));
}

// Returns whether `round_trip` is longer than the link and its jitter explain.
bool HasQueued(Duration round_trip, const RoundTripFilter& trips, const ShardOptions& options) {
  return round_trip > trips.base() * 2 + options.resend_after / 2;
}

Duration TimeoutForRoundTrip(Duration round_trip, const ShardOptions& options) {
  if (PLANTED_BUG(kResendsIgnoreLoad)) return options.resend_after;
  return std::max(options.resend_after, std::min(round_trip * 2, options.request_timeout));
}

}  // namespace

void PeerHealth::Regroup(const Configuration& next) {
  const auto before = std::exchange(peers_, {});
  for (const NodeId node : next.Nodes()) {
    if (node == core_->seam.self) continue;
    // Only neighbours send heartbeats all the time. Any other member starts afresh, as if it had
    // just been in contact.
    if (groups_->IsNeighbour(node)) {
      peers_[node] = before.at(node);
    } else {
      peers_[node] = {};
      detector.OnMessage(node, core_->TimeOfTurn());
      detector.OnHeartbeat(node, core_->TimeOfTurn());
    }
  }
}

bool PeerHealth::Receive(NodeId from, Generation generation, const Heartbeat& beat) {
  CHECK(peers_.contains(from));
  detector.OnHeartbeat(from, core_->TimeOfTurn());
  OnProbeAnswered(from, beat.answers_probe);
  const bool votes = beat.votes && generation == (*generations_)->Of(from);
  Peer& peer = peers_[from];
  DECISION_IF(peer.votes != votes || peer.hears_us != beat.hears || peer.has_room != beat.has_room,
              kWholeNode,
              "notes a change of node {} (votes: {}, hears this node: {}, has disk space: {})",
              from, votes, beat.hears, beat.has_room);
  peer = {/*met=*/true, core_->TimeOfTurn(), beat.hears,
          votes,        beat.has_room,       beat.disk_delay};
  return votes;
}

bool PeerHealth::IsSilent(NodeId node, Duration queue_time) const {
  const auto found = peers_.find(node);
  if (found == peers_.end()) return false;
  const std::optional<Instant> deadline = detector.Deadline(node, queue_time);
  const bool is_late = deadline.has_value() && core_->TimeOfTurn() > *deadline;
  return !found->second.votes || is_late || !core_->seam.network->Connected(node);
}

ReplicaSet PeerHealth::Silent(const Group& group) const {
  const Duration queue_time = QueueTime(*this, group, core_->options);
  const Instant long_ago = core_->TimeOfTurn() - std::max(kAnswerTimeMost, queue_time);
  ReplicaSet silent;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i == group.self) continue;
    silent[i] = detector.IsUnansweredSince(group.nodes[i], long_ago) ||
                IsSilent(group.nodes[i], queue_time);
  }
  return silent;
}

Duration PeerHealth::AnswerTime(const Group& group) const {
  // QueueTime must not count the crossing, because a DECISION calls it through Silent.
  (void)CROSSES(kUnansweredQueries, detector.backlog() >= kManyQueries.value());
  Duration of_all, of_asked;
  for (const NodeId node : group.Nodes()) {
    if (node == group.SelfId() || IsSilent(node)) continue;
    of_all = std::max(of_all, detector.Timeout(node));
    if (detector.Deadline(node).has_value() && !PLANTED_BUG(kUnaskedAwaited))
      of_asked = std::max(of_asked, detector.Timeout(node));
  }
  if (core_->TimeOfTurn() < suspects_until_) of_asked = kAnswerTimeLeast;
  return std::max({kAnswerTimeLeast, QueueTime(*this, group, core_->options),
                   of_asked > Duration() ? of_asked : of_all});
}

Duration PeerHealth::RoundTrip(const Group& group) const {
  absl::InlinedVector<std::pair<Duration, ReplicaIndex>, kReplicasMax> trips;
  trips.emplace_back(Duration(), group.self);
  const Instant overdue = core_->TimeOfTurn() - core_->options.resend_after;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    const std::optional<Duration> trip = detector.RoundTrip(group.nodes[i], overdue);
    if (trip.has_value() && core_->seam.network->Connected(group.nodes[i]))
      trips.emplace_back(*trip, i);
  }
  std::ranges::sort(trips);
  ReplicaSet nearest;
  for (const auto& [trip, replica] : trips) {
    if (group.IsQuorum(nearest.set(replica))) return trip;
  }
  return trips.back().first;
}

bool PeerHealth::ReceivesFrom(NodeId node) const {
  CHECK(peers_.contains(node));
  return core_->TimeOfTurn() - *detector.LastMessage(node) <
         core_->options.heartbeat_every * core_->options.silent_heartbeats_max;
}

ReplicaSet PeerHealth::PeersWhere(const Group& group, bool (*holds)(const Peer&)) const {
  return group.Where([&](ReplicaIndex i) {
    return i != group.self && holds(peers_.at(group.nodes[i])) && ReceivesFrom(group.nodes[i]);
  });
}

// A replica that lost its disk votes on almost nothing until it has learnt from the others which
// objects exist, so it is not counted. A replica that lost a single object still votes on the rest.
ReplicaSet PeerHealth::Voters(const Group& group) const {
  return PeersWhere(group, [](const Peer& peer) { return peer.hears_us && peer.votes; })
      .set(group.self, (*generations_)->knows_all);
}

bool PeerHealth::SurelyVotes(NodeId node) const {
  if (node == core_->seam.self) return (*generations_)->knows_all;
  if (!peers_.contains(node) || !core_->seam.network->Connected(node)) return false;
  if (PLANTED_BUG(kConnectedTakenForVoter) && !groups_->IsNeighbour(node)) return true;
  const Peer& peer = peers_.at(node);
  return peer.met && peer.hears_us && peer.votes &&
         core_->TimeOfTurn() - peer.beat_at < core_->options.heartbeat_every * 2;
}

bool PeerHealth::AllTakeWrites(const Group& group) const {
  const auto takes = [](const Peer& peer) { return peer.hears_us && peer.votes && peer.has_room; };
  return PeersWhere(group, takes).count() + 1 == group.size && Silent(group).none();
}

// A write that adds data needs a quorum with free space. The remaining space of a full disk is
// reserved for finishing pending entries and for deletions.
bool PeerHealth::TooFewHaveRoom(const Group& group) const {
  if (PLANTED_BUG(kOthersRoomIgnored)) return false;
  const bool here = core_->seam.store->HasRoom();
  if (here && PeersWhere(group, [](const Peer& peer) { return !peer.has_room; }).none())
    return false;
  ReplicaSet have_room = PeersWhere(group, [](const Peer& peer) { return peer.has_room; });
  DECISION(kWholeNode, "counts the peers {} as having disk space (itself: {})",
           group.NodesIn(have_room), here);
  return !group.IsQuorum(have_room.set(group.self, here));
}

bool PeerHealth::LeftToOthers(const ObjectLog& log, const PaxosMessage& message) const {
  if (core_->seam.store->HasRoom() || TooFewHaveRoom(log.group())) return false;
  const ValuePtr& held = log.chosen_value();
  return ValueBytes(message) > (held == nullptr ? 0 : held->payload.size() + held->effects.size());
}

// --- timers that follow the round trips

// A replica that misses its probes may be dead, so it counts only if the others are no quorum.
const RoundTripFilter* PeerHealth::RoundTripsToQuorum(const Group& group) const {
  absl::InlinedVector<std::tuple<bool, Duration, ReplicaIndex>, kReplicasMax> others;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    const NodeId node = group.nodes[i];
    const RoundTripFilter& trips = detector.round_trips(node);
    if (i != group.self && core_->seam.network->Connected(node))
      others.emplace_back(trips.samples() < 2 || MissesProbes(node), trips.estimate(), i);
  }
  std::ranges::sort(others);
  ReplicaSet nearest = ReplicaSet().set(group.self);
  const RoundTripFilter* farthest = nullptr;
  for (const auto& [is_doubtful, trip, replica] : others) {
    if (farthest == nullptr || trip > farthest->estimate())
      farthest = &detector.round_trips(group.nodes[replica]);
    if (group.IsQuorum(nearest.set(replica))) return farthest;
  }
  return nullptr;
}

Duration PeerHealth::ResendTimeout(const Group& group) const {
  const RoundTripFilter* const trips = RoundTripsToQuorum(group);
  if (trips == nullptr) return core_->options.resend_after;
  return TimeoutForRoundTrip(trips->estimate() + QueueDelay(group), core_->options);
}

Duration PeerHealth::ResendTimeout(NodeId node) const {
  return TimeoutForRoundTrip(detector.round_trips(node).estimate(), core_->options);
}

Duration PeerHealth::TimeLeft(const Group& group, Duration waited, Instant due, bool needs_disks) {
  Probe(group);
  const Duration timeout = ResendTimeout(group), least = core_->options.resend_after;
  // Probes need two round trips to detect long queues, but a late timer shows at once that this
  // thread has one. A proposal and its vote wait in about six such queues, and get twice that time.
  const Duration lateness = core_->Now() - due;
  if (lateness > least / 2 && waited < lateness * 12 && !PLANTED_BUG(kResendsIgnoreLoad))
    return least / 4;
  if (timeout == least || waited >= timeout) {
    // A proposal with a prepare waits for three syncs in sequence. The wait goes on in short steps,
    // because the probes may show that the disks are idle, and so that a message was lost.
    const Duration for_disks = needs_disks ? DiskDelay(group) * 3 : Duration();
    if (for_disks == Duration()) return {};
    return std::clamp(timeout + for_disks - waited, Duration(), least);
  }
  SOMETIMES(kTimeoutFollowedRoundTrip);
  // The wait at most doubles, because the probes may show that the queues are gone.
  return std::min(timeout - waited, std::max(waited, least));
}

Duration PeerHealth::DiskDelay(const Group& group) const {
  if (PLANTED_BUG(kResendsIgnoreLoad)) return {};
  absl::InlinedVector<std::pair<Duration, ReplicaIndex>, kReplicasMax> delays;
  delays.emplace_back(core_->backlog.DiskDelay(), group.self);
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    const NodeId node = group.nodes[i];
    const auto peer = peers_.find(node);
    if (peer != peers_.end() && core_->seam.network->Connected(node) && !MissesProbes(node))
      delays.emplace_back(peer->second.disk_delay, i);
  }
  std::ranges::sort(delays);
  ReplicaSet fastest;
  for (const auto& [delay, replica] : delays) {
    if (group.IsQuorum(fastest.set(replica)))
      return std::min(delay, core_->options.request_timeout / 3);
  }
  return {};
}

Duration PeerHealth::QueueDelay(const Group& group) const {
  if (!queued_until_.has_value() || core_->TimeOfTurn() > *queued_until_) return {};
  const RoundTripFilter* const trips = RoundTripsToQuorum(group);
  if (trips == nullptr || !HasQueued(trips->estimate(), *trips, core_->options)) return {};
  return trips->estimate() - trips->base();
}

void PeerHealth::Probe(const Group& group) {
  if (send_probe == nullptr) return;
  for (const NodeId node : group.Nodes()) {
    if (!groups_->IsNeighbour(node) || !IsProbeDue(node)) continue;
    BeginProbe(node);
    // The probe follows the caller's resend, because a large value is resent only while the send
    // queue is empty.
    core_->seam.executor->Post(core_->Guarded([this, node] {
      if (groups_->IsNeighbour(node)) send_probe(node);
    }));
  }
}

bool PeerHealth::IsProbeDue(NodeId node) const {
  const auto found = probes_.find(node);
  if (found == probes_.end()) return true;
  // A peer that is slow or silent is probed less often.
  const Probes& probes = found->second;
  const Duration silence =
      probes.last > probes.last_answered ? probes.last - probes.first_unanswered : Duration();
  const Duration timeout = ResendTimeout(node), least = core_->options.resend_after;
  const Duration interval =
      timeout > least ? std::max(timeout / 2, least * 4) : std::clamp(silence, least, least * 4);
  return core_->Now() - probes.last >= interval;
}

bool PeerHealth::MissesProbes(NodeId node) const {
  const auto found = probes_.find(node);
  return found != probes_.end() && found->second.last > found->second.last_answered &&
         core_->Now() - found->second.first_unanswered > ResendTimeout(node);
}

bool PeerHealth::HasAnsweredProbe(const Group& group, Instant since) const {
  return std::ranges::any_of(probes_, [&](const auto& one) {
    return group.Contains(one.first) && one.second.last_answered >= since;
  });
}

// Probes follow each other while the round trip is unknown or unusually long. So the timers learn
// soon whether a delay lasts, and when it has ended.
bool PeerHealth::WantsProbe(NodeId node, const Heartbeat* received) const {
  if (!groups_->IsNeighbour(node)) return false;
  // A peer that begins to probe has seen a delay, which concerns this replica too.
  if (received != nullptr && received->answers_probe == Instant())
    return received->probe != Instant() && IsProbeDue(node);
  const auto found = probes_.find(node);
  if (received != nullptr &&
      (found == probes_.end() || received->answers_probe != found->second.last ||
       found->second.last == core_->Now()))
    return false;
  const RoundTripFilter& trips = detector.round_trips(node);
  if (trips.samples() < 2) return true;
  const bool is_unconfirmed = trips.newest() > trips.estimate() * 2;
  return HasQueued(trips.newest(), trips, core_->options) && (is_unconfirmed || IsProbeDue(node));
}

Instant PeerHealth::BeginProbe(NodeId node) {
  const Instant now = core_->Now();
  Probes& probes = probes_.try_emplace(node, Probes{now, now, {}, now}).first->second;
  if (probes.last <= probes.last_answered) probes.first_unanswered = now;
  return probes.last = now;
}

void PeerHealth::OnProbeAnswered(NodeId from, Instant sent_at) {
  const auto found = probes_.find(from);
  if (sent_at == Instant() || found == probes_.end()) return;
  Probes& probes = found->second;
  // The answer may be a duplicate, or belong to an earlier process with another clock.
  if (sent_at <= probes.last_answered || sent_at < probes.first || sent_at > probes.last) return;
  probes.last_answered = sent_at;
  probes.first_unanswered = probes.last;
  const Duration before = detector.round_trips(from).newest();
  detector.OnRoundTrip(from, sent_at, core_->Now());
  const RoundTripFilter& trips = detector.round_trips(from);
  // A peer whose long queue is shrinking gets a new trial, however often its votes were late.
  if (before > core_->options.resend_after * 4 && HasQueued(before, trips, core_->options) &&
      trips.newest() < before * 3 / 4)
    detector.OnServed(from, FailureDetector::Service::kWrites, core_->Now());
  if (HasQueued(trips.estimate(), trips, core_->options))
    queued_until_ = core_->Now() + core_->options.request_timeout;
}

}  // namespace paxosstore
