#include "sim/store/shards/world.h"

#include <algorithm>
#include <functional>
#include <set>

#include "core/messages/message.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/gap_bounds.h"
#include "sim/store/oracles/right_to_stall.h"
#include "sim/store/oracles/same_message.h"
#include "sim/store/shards/counters.h"
#include "sim/store/shards/data_formats.h"
#include "sim/store/shards/wire_size.h"

namespace paxosstore::sim {

World::World(uint64_t seed, WorldOptions options, paxsim::SimSetup setup)
    : Sim(seed, options.link, options.disk, std::move(setup)),
      ObservedCluster(&judge_, std::move(options)) {
  hash_.CoverContents();
  for (uint32_t i = 1; i <= world_options_.nodes; ++i) AddNode();

  if (world_options_.between_regions > Duration()) SeparateRegions();
  network_.set_frame_size(
      [](const Frame& frame) { return WireSize(static_cast<const Message&>(*frame)); });
  if (world_options_.guests == nullptr) {
    network_.set_on_deliver([this](NodeId from, ShardId shard, NodeId to, const Frame& frame) {
      SpendOnMessage(static_cast<const Message&>(*frame));
      ObserveDelivery({from, shard, to}, frame);
    });
  }
  if (world_options_.wire) {
    network_.set_carry([this](const Frame& frame, FrameNumber number, bool corrupt) {
      return CarryByWire(frame, number, corrupt);
    });
  }
  for (const NodeId node : nodes()) {
    for (const ShardId shard : shards()) {
      hosts_.push_back(std::make_unique<ReplicaHost>(this, node, shard));
      by_actor_[hosts_.back()->actor()] = hosts_.back().get();
    }
  }
  oracles().Enable(world_options_.guests == nullptr ? Needs::kThisBuild : Needs::kReplicas);
  AgreeOnFirstDataFormat(*this);
  CheckRequestsLater();
}

World::~World() = default;

void World::SeparateRegions() {
  for (const NodeId node : nodes()) {
    for (const NodeId other : nodes()) {
      if (InDifferentRegions(world_options_, node, other))
        network_.SetDistance(node, other, world_options_.between_regions);
    }
  }
}

void World::OnSend(NodeId from, ShardId shard, NodeId to, const Frame& frame) {
  const auto& message = static_cast<const Message&>(*frame);
  const Hop hop{from, shard, to};
  SpendOnMessage(message);
  const auto trace = [&](const Message& one) {
    if (tracing()) Trace("n" + ToString(from) + " -> n" + ToString(to) + "  " + ToString(one));
  };
  ObservedReplica& sender = replica(from, shard);
  const ConfigurationId taken_over = sender.claims().taken_over;
  const std::span<const Message> singles = ObserveFrame(hop, message);
  if (!sent_items().empty()) trace(message);
  for (const Message& single : singles) {
    trace(single);  // The trace must show the message even if an oracle rejects it.
    sender.OnSend(to, single);
    if (on_message_) on_message_(hop, single);
  }
  Reach(from, milestones::kSends);
  if (sender.claims().taken_over > taken_over) Reach(from, milestones::kTakesOver);
}

Frame World::CarryByWire(const Frame& frame, FrameNumber number, bool corrupt) {
  const auto& message = static_cast<const Message&>(*frame);
  std::string bytes;
  bytes_.Encode(message, &bytes);
  hash_.MixContents(queue_.running(), bytes);
  if (corrupt) {
    const uint64_t bit = number.value() * 0x9E3779B97F4A7C15 % (bytes.size() * 8);
    bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ 1 << bit % 8);
  }
  absl::StatusOr<std::shared_ptr<const Message>> decoded = bytes_.Decode(bytes);
  judge_.tally(kWireName).Judged();
  if (decoded.ok() == corrupt || (decoded.ok() && !SameMessage(message, **decoded))) {
    judge_.Fail(kWireName, corrupt
                               ? "a flipped bit was not noticed: " + ToString(message)
                               : "a message is not decoded as it was sent: " + ToString(message) +
                                     ": " + std::string(decoded.status().message()));
  }
  return decoded.ok() ? Frame(*std::move(decoded)) : frame;
}

void World::OnNodeChange(NodeId node, NodeChange change) { ObserveNodeChange(node, change); }

void World::CheckRequestsLater() {
  queue_.Schedule(now() + ObservedReplica::kTickEvery, kWorld, EventKind::kWorld, [this] {
    for (const NodeId node : nodes()) {
      NegotiateDataFormat(*this, node);
      for (const ShardId shard : shards()) replica(node, shard).OnTick(host(node, shard).paused());
    }
    CheckRequestsLater();
  });
}

void World::ExchangeBuild(NodeId node) {
  KillProcess(node);
  for (const auto& host : HostsOf(node)) host->ExchangeBuild();
  Start(node);
}

void World::Resume(NodeId node) {
  if (!paused(node)) return;
  Simulation::Resume(node);
  health().EndFault(node, NodeFault::kPaused, network_.ConnectedFrom(node));
}

std::vector<ReplicaAbility> World::Abilities(const std::vector<NodeId>& replicas) const {
  std::vector<ReplicaAbility> abilities;
  for (const NodeId node : replicas) {
    Ability ability = Ability::kVotes;
    if (paused(node)) ability = Ability::kPaused;
    if (!running(node)) ability = Ability::kDown;
    if (!undamaged(node)) ability = Ability::kDamaged;
    abilities.push_back({node, ability});
  }
  return abilities;
}

void World::SetDrift(NodeId node, PartsPerMillion drift) {
  Simulation::SetDrift(node, drift);
  ObserveClockFault(node, {}, drift.value());
}

void World::JumpWall(NodeId node, Duration by) {
  Simulation::JumpWall(node, by);
  ObserveClockFault(node, by, 0);
}

ShardStats World::stats() const {
  ShardStats sum;
  for (const auto& host : hosts_) AddSinceStart(host->stats(), &sum);
  return sum;
}

void World::OnEventEnded() {
  if (const auto host = by_actor_.find(queue_.running()); host != by_actor_.end()) {
    if (const Router* router = host->second->router()) router->CheckInvariants();
  }
  ObserveEventEnd();
  Sim::OnEventEnded();
}

}  // namespace paxosstore::sim
