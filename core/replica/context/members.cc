#include "core/replica/context/members.h"

#include <algorithm>
#include <memory>
#include <optional>

#include "absl/container/inlined_vector.h"
#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

// Returns how long an answer may take because of queueing. With many queries in flight, an answer
// is late because it waits behind the others. If even the nearest replicas take that long, asking
// more replicas only adds to the load.
Duration QueueTime(const Members& members, const Group& group, const ShardOptions& options) {
  constexpr uint64_t kMany = 32;
  if (members.distances.backlog() < kMany) return {};
  return std::min(members.RoundTrip(group) * 2, options.resend_after);
}

std::vector<std::string> RecordedBeside(const StoredObjects& store, std::string_view object) {
  std::vector<std::string> names;
  VisitSlot(store, SlotOfObject(object), [&](const StoredObjects::Summary& summary) {
    if (summary.object != object) names.emplace_back(summary.object);
  });
  return names;
}

}  // namespace

Members::Members(ShardCore* core) : generations(core->seam.store->generations()), core_(core) {
  const ShardContext& seam = core->seam;
  Configuration initial_members = seam.placement->InitialMembersOf(seam.shard);
  if (seam.waits_to_be_added && generations.blank != 0)
    std::erase(initial_members.members, Member{seam.self});
  Regroup(generations.configuration.changed() ? generations.configuration : initial_members);
  BeginGeneration();
}

void Members::Regroup(Configuration next) {
  configuration = std::move(next);
  if (configuration.Find(core_->seam.self) == nullptr) return;
  const auto peers_before = std::exchange(peers_, {});
  const auto spoken_before = std::exchange(spoken_as, {});
  for (const NodeId node : configuration.Nodes()) {
    if (node == core_->seam.self) continue;
    // Only neighbours send heartbeats all the time.
    peers_[node] =
        groups.IsNeighbour(node) ? peers_before.at(node) : Peer{.heard_at = core_->TimeOfTurn()};
    spoken_as[node] = spoken_before.contains(node) ? spoken_before.at(node) : generations.own;
  }
  groups.Regroup(configuration, core_->seam.self);
}

NodeId Members::Preferred(std::string_view object) const {
  return core_->seam.placement->PreferredReplica(object, configuration);
}

void Members::BeginGeneration() {
  const uint64_t generation = generations.own.value();
  const uint64_t opening = core_->seam.store->incarnation().value();
  groups.SetIncarnation(MakeIncarnation(generation, opening));
  // A reply to a query of an earlier incarnation must not be mistaken for a reply to a new query.
  if (!PLANTED_BUG(kReadRoundReused)) {
    core_->last_round = generation << 56 | (opening & 0xFFFFFF) << 32;
  }
}

void Members::CheckInvariants() const {
  for (const Group* group : groups.all()) {
    CHECK(group->SelfId() == core_->seam.self && (configuration.changed() || group->size % 2 == 1));
  }
  // A new generation counts once it is durable.
  CHECK_LE(groups.incarnation(),
           MakeIncarnation(generations.own.value(), core_->seam.store->incarnation().value()));
}

void Members::Send(NodeId to, Frame frame) {
  const auto member = spoken_as.find(to);
  if (member == spoken_as.end()) return;
  ++core_->stats.messages_sent;
  const Generation known = member->second;
  const auto& message = static_cast<const Message&>(*frame);
  const std::string* const object = ObjectOf(message);
  const bool excludes = object != nullptr && IsDefaultObject(*object) &&
                        !std::holds_alternative<ReadQuery>(message.body);
  if (known != Generation() || configuration.changed() || excludes) {
    auto marked = std::make_shared<Message>(message);
    if (excludes) marked->excluded = RecordedBeside(*core_->seam.store, *object);
    marked->generation = known;
    marked->configuration = configuration.id;
    frame = std::move(marked);
  }
  core_->seam.network->Send(to, std::move(frame));
}

void Members::SendToOthers(const Group& group, const Frame& frame) {
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i != group.self) Send(group.nodes[i], frame);
  }
}

void Members::ExpectAnswer(NodeId whom) {
  Peer& peer = peers_.at(whom);
  if (peer.owes_answer && peer.unanswered_at.has_value()) return;
  const Instant now = core_->TimeOfTurn();
  if (!std::exchange(peer.owes_answer, true)) peer.asked_at = now;
  if (!peer.unanswered_at.has_value()) peer.unanswered_at = now;
}

void Members::Receive(NodeId from) {
  Peer& peer = peers_.at(from);
  peer.heard_at = core_->TimeOfTurn();
  peer.owes_answer = false;
}

void Members::ReceiveAnswer(NodeId from, uint64_t round) {
  peers_.at(from).unanswered_at.reset();
  const std::optional<Duration> took = distances.ReceiveAnswer(from, round, core_->TimeOfTurn());
  if (took.has_value()) rtt_.Note(from, *took);
}

bool Members::Receive(NodeId from, Generation generation, const Heartbeat& beat) {
  Peer& peer = peers_.at(from);
  peer.met = true;
  peer.unanswered_at.reset();  // the peer gets another chance to answer
  peer.heard_at = peer.beat_at = core_->TimeOfTurn();
  peer.hears_us = beat.hears;
  peer.votes = beat.votes && generation == generations.Of(from);
  peer.has_room = beat.has_room;
  time.Receive(from, beat.shown, core_->Now());
  time.ReceiveEcho(from, {beat.shown, beat.echo}, core_->seam.clock->WallNow(), core_->Now());
  return peer.votes;
}

bool Members::IsSilent(NodeId node, Duration queue_time) const {
  const auto found = peers_.find(node);
  if (found == peers_.end()) return false;
  const Peer& peer = found->second;
  const bool is_late = peer.owes_answer &&
                       core_->TimeOfTurn() - peer.asked_at > std::max(rtt_.For(node), queue_time);
  return !peer.votes || is_late || !core_->seam.network->Connected(node);
}

ReplicaSet Members::Silent(const Group& group) const {
  const Duration queue_time = QueueTime(*this, group, core_->options);
  const Instant long_ago = core_->TimeOfTurn() - std::max(kAnswerTimeMost, queue_time);
  ReplicaSet silent;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i == group.self) continue;
    // A link may fail in one direction only.
    const std::optional<Instant>& since = peers_.at(group.nodes[i]).unanswered_at;
    const bool is_deaf = since.has_value() && *since < long_ago;
    silent[i] = is_deaf || IsSilent(group.nodes[i], queue_time);
  }
  return silent;
}

Duration Members::AnswerTime(const Group& group) const {
  Duration of_all, of_asked;
  for (const NodeId node : group.Nodes()) {
    if (node == group.SelfId() || IsSilent(node)) continue;
    of_all = std::max(of_all, rtt_.For(node));
    if (peers_.at(node).owes_answer && !PLANTED_BUG(kUnaskedAwaited))
      of_asked = std::max(of_asked, rtt_.For(node));
  }
  if (core_->TimeOfTurn() < suspects_until_) of_asked = kAnswerTimeLeast;
  return std::max({kAnswerTimeLeast, QueueTime(*this, group, core_->options),
                   of_asked > Duration() ? of_asked : of_all});
}

Duration Members::RoundTrip(const Group& group) const {
  absl::InlinedVector<std::pair<Duration, ReplicaIndex>, kReplicasMax> trips;
  trips.emplace_back(Duration(), group.self);
  const Instant overdue = core_->TimeOfTurn() - core_->options.resend_after;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    const std::optional<Duration> trip = distances.To(group.nodes[i], overdue);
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

bool Members::ReceivesFrom(NodeId node) const {
  return core_->TimeOfTurn() - peers_.at(node).heard_at <
         core_->options.heartbeat_every * core_->options.silent_heartbeats_max;
}

ReplicaSet Members::PeersWhere(const Group& group, bool (*holds)(const Peer&)) const {
  return group.Where([&](ReplicaIndex i) {
    return i != group.self && holds(peers_.at(group.nodes[i])) && ReceivesFrom(group.nodes[i]);
  });
}

// A replica that lost its disk votes on almost nothing until it has learnt from the others which
// objects exist, so it is not counted. A replica that lost a single object still votes on the rest.
ReplicaSet Members::Voters(const Group& group) const {
  return PeersWhere(group, [](const Peer& peer) { return peer.hears_us && peer.votes; })
      .set(group.self, generations.knows_all);
}

bool Members::SurelyVotes(NodeId node) const {
  if (node == core_->seam.self) return generations.knows_all;
  if (!peers_.contains(node) || !core_->seam.network->Connected(node)) return false;
  if (PLANTED_BUG(kConnectedTakenForVoter) && !groups.IsNeighbour(node)) return true;
  const Peer& peer = peers_.at(node);
  return peer.met && peer.hears_us && peer.votes &&
         core_->TimeOfTurn() - peer.beat_at < core_->options.heartbeat_every * 2;
}

bool Members::AllTakeWrites(const Group& group) const {
  const auto takes = [](const Peer& peer) { return peer.hears_us && peer.votes && peer.has_room; };
  return PeersWhere(group, takes).count() + 1 == group.size && Silent(group).none();
}

// A write that adds data needs a quorum with free space. The remaining space of a full disk is
// reserved for finishing pending entries and for deletions.
bool Members::TooFewHaveRoom(const Group& group) const {
  if (PLANTED_BUG(kOthersRoomIgnored)) return false;
  const bool here = core_->seam.store->HasRoom();
  if (here && PeersWhere(group, [](const Peer& peer) { return !peer.has_room; }).none())
    return false;
  ReplicaSet have_room = PeersWhere(group, [](const Peer& peer) { return peer.has_room; });
  return !group.IsQuorum(have_room.set(group.self, here));
}

bool Members::LeftToOthers(const ObjectLog& log, const PaxosMessage& message) const {
  if (core_->seam.store->HasRoom() || TooFewHaveRoom(log.group())) return false;
  const ValuePtr& held = log.chosen_value();
  return ValueBytes(message) > (held == nullptr ? 0 : held->payload.size() + held->effects.size());
}

int64_t Members::TimeOrNone() const {
  const std::optional<WallTime> now =
      time.Now(groups.neighbours(), core_->seam.clock->WallNow(), core_->Now());
  return now.has_value() ? now->ms : model::kNoTime;
}

void StampNow(const Members& members, const Clock& clock, model::ObjectState& state) {
  const auto& others = members.groups.neighbours();
  const WallTime own = clock.WallNow();
  const Instant now = clock.Now();
  const std::optional<WallTime> earliest = members.time.Now(others, own, now);
  state.stamp_ms = model::kNoTime;
  state.margin_ms = 0;
  if (!earliest.has_value()) return;
  state.stamp_ms = std::max(*earliest, members.time.Latest(others, own, now)).ms;
  if (PLANTED_BUG(kLifeBeginsAtHeardTime)) state.stamp_ms = earliest->ms;
  // Clocks show whole milliseconds, so a time to live may have begun almost one after its stamp.
  state.margin_ms = std::max<int64_t>(state.stamp_ms - earliest->ms, 1);
}

}  // namespace paxosstore
