#include "core/replica/group/members.h"

#include <algorithm>
#include <memory>
#include <optional>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/model/object_state.h"

namespace paxosstore {
namespace {

// So many heartbeats may be missed.
constexpr int64_t kMissedMax = 5;

}  // namespace

Members::Members(ShardCore* core) : generations(core->seam.store->generations()), core_(core) {
  const Shard::Context& seam = core->seam;
  std::vector<NodeId> founders = seam.placement->ReplicasOf(seam.shard);
  if (seam.waits_to_be_added && generations.blank != 0) std::erase(founders, seam.self);
  Regroup(generations.configuration.changed() ? generations.configuration
                                              : Configuration::OfFounders(founders));
  BeginGeneration();
}

void Members::Regroup(Configuration next) {
  CHECK(next.members.size() <= kReplicasMax);
  configuration = std::move(next);
  if (configuration.Find(core_->seam.self) == nullptr) return;
  const Group before = std::exchange(group, Group{.incarnation = group.incarnation});
  for (const Member& member : configuration.members) group.nodes[group.size++] = member.id;
  group.self = group.IndexOf(core_->seam.self);
  Peer unmet;
  unmet.heard_at = core_->Now();
  peers_ = Regrouped(peers_, before, group, unmet);
  spoken_as = Regrouped(spoken_as, before, group, generations.own);
  time_.Regroup(before, group);
}

NodeId Members::Preferred(std::string_view object) const {
  const Placement& placement = *core_->seam.placement;
  if (!configuration.changed()) return placement.PreferredReplica(object);
  return group.nodes[placement.PreferredAmong(group.size, object)];
}

void Members::BeginGeneration() {
  const uint64_t generation = generations.own.value();
  const uint64_t opening = core_->seam.store->incarnation().value();
  group.incarnation = MakeIncarnation(generation, opening);
  // An answer to a question of an earlier incarnation must not pass for one to ours.
  if (!PLANTED_BUG(kReadRoundReused)) {
    core_->last_round = generation << 56 | (opening & 0xFFFFFF) << 32;
  }
}

void Members::CheckInvariants() const {
  CHECK(group.size == 0 || group.SelfId() == core_->seam.self);
  CHECK(configuration.changed() || group.size == 0 || configuration.members.size() % 2 == 1);
  // A new generation counts once it is durable.
  CHECK_LE(group.incarnation,
           MakeIncarnation(generations.own.value(), core_->seam.store->incarnation().value()));
}

void Members::Send(NodeId to, Frame frame) {
  if (!group.Contains(to)) return;
  ++core_->stats.messages_sent;
  const Generation known = spoken_as[group.IndexOf(to)];
  if (known != Generation() || configuration.changed()) {
    auto marked = std::make_shared<Message>(static_cast<const Message&>(*frame));
    marked->generation = known;
    marked->configuration = configuration.id;
    frame = std::move(marked);
  }
  core_->seam.network->Send(to, std::move(frame));
}

void Members::SendToOthers(const Frame& frame) {
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i != group.self) Send(group.nodes[i], frame);
  }
}

void Members::ExpectAnswer(ReplicaIndex whom) {
  Peer& peer = peers_[whom];
  if (!peer.owes_answer) peer.asked_at = core_->Now();
  peer.owes_answer = true;
  if (!peer.unanswered_at.has_value()) peer.unanswered_at = core_->Now();
}

void Members::Hear(NodeId from) {
  Peer& peer = peers_[group.IndexOf(from)];
  if (peer.owes_answer) patience_.Note(from, core_->Now() - peer.asked_at);
  peer.owes_answer = false;
  peer.heard_at = core_->Now();
}

bool Members::Hear(NodeId from, Generation generation, const Heartbeat& beat) {
  Peer& peer = peers_[group.IndexOf(from)];
  peer.met = true;
  peer.unanswered_at.reset();  // it gets another chance
  peer.heard_at = core_->Now();
  peer.hears_us = beat.hears;
  peer.votes = beat.votes && generation == generations.Of(from);
  peer.has_room = beat.has_room;
  time_.Hear(group.IndexOf(from), beat.shown, core_->Now());
  return peer.votes;
}

bool Members::IsSilent(ReplicaIndex replica) const {
  if (replica == group.self) return false;
  const Peer& peer = peers_[replica];
  const NodeId node = group.nodes[replica];
  const bool is_late = peer.owes_answer && core_->Now() - peer.asked_at > patience_.For(node);
  return !peer.votes || is_late || !core_->seam.network->Connected(node);
}

// A link may fail in one direction only.
bool Members::IsDeaf(ReplicaIndex replica) const {
  const std::optional<Instant>& since = peers_[replica].unanswered_at;
  return since.has_value() && core_->Now() - *since > kAnswerTimeMost;
}

ReplicaSet Members::Silent() const {
  ReplicaSet silent;
  for (ReplicaIndex i = 0; i < group.size; ++i) silent[i] = IsSilent(i) || IsDeaf(i);
  return silent;
}

bool Members::IsSilent(NodeId node) const {
  return group.Contains(node) && IsSilent(group.IndexOf(node));
}

Duration Members::AnswerTime() const {
  Duration longest = kAnswerTimeLeast;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i != group.self && !IsSilent(i)) longest = std::max(longest, patience_.For(group.nodes[i]));
  }
  return longest;
}

bool Members::Hears(ReplicaIndex replica) const {
  return core_->Now() - peers_[replica].heard_at < core_->options.heartbeat_every * kMissedMax;
}

uint32_t Members::CountPeers(bool (*counts)(const Peer&)) const {
  uint32_t count = 0;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i != group.self && Hears(i) && counts(peers_[i])) ++count;
  }
  return count;
}

// Who has lost its disk votes on next to nothing until others have told it which objects there are.
// Who has lost an object votes on all the rest.
bool Members::Votes() const { return generations.knows_all; }

uint32_t Members::CountVoters() const {
  return (Votes() ? 1 : 0) +
         CountPeers([](const Peer& peer) { return peer.hears_us && peer.votes; });
}

bool Members::SurelyVotes(NodeId node) const {
  if (node == core_->seam.self) return Votes();
  if (!group.Contains(node)) return false;
  const Peer& peer = peers_[group.IndexOf(node)];
  return peer.met && peer.hears_us && peer.votes && core_->seam.network->Connected(node) &&
         core_->Now() - peer.heard_at < core_->options.heartbeat_every * 2;
}

// What adds data needs a majority that can take it: what is left of a full disk is for finishing
// what is pending, and for deleting.
bool Members::TooFewHaveRoom() const {
  if (PLANTED_BUG(kOthersRoomIgnored)) return false;
  const bool here = core_->seam.store->HasRoom();
  if (here && CountPeers([](const Peer& peer) { return !peer.has_room; }) == 0) return false;
  const uint32_t others = CountPeers([](const Peer& peer) { return peer.has_room; });
  return others + (here ? 1 : 0) < group.Majority();
}

bool Members::LeftToOthers(const ObjectLog& log, const PaxosMessage& message) const {
  if (core_->seam.store->HasRoom() || TooFewHaveRoom()) return false;
  const ValuePtr& held = log.chosen_value();
  return ValueBytes(message) > (held == nullptr ? 0 : held->payload.size() + held->effects.size());
}

int64_t Members::TimeOrNone() const {
  const std::optional<WallTime> time = time_.Now(group, core_->seam.clock->WallNow(), core_->Now());
  return time.has_value() ? time->ms : model::kNoTime;
}

}  // namespace paxosstore
