#include "sim/store/shards/world.h"

#include <algorithm>
#include <functional>
#include <set>

#include "core/messages/message.h"
#include "sim/store/shards/data_formats.h"
#include "sim/store/shards/wire_size.h"
#include "sim/store/shards/world_bounds.h"

namespace paxosstore::sim {
namespace {

// A partitioned node may be added to a shard, removed and added again without learning of it. Both
// additions then name the same empty disk (Member::blank). The node uses that disk for the first
// membership, and so has to begin the second one like a node that has lost its disk.
bool WasAddedTwiceWithOneDisk(const std::vector<Configuration>& configurations, NodeId node) {
  std::set<uint64_t> disks;
  bool was_member = false;
  for (const Configuration& configuration : configurations) {
    const Member* const member = configuration.Find(node);
    if (member != nullptr && !was_member && !disks.insert(member->blank).second) return true;
    was_member = member != nullptr;
  }
  return false;
}

constexpr Duration kRequestCheckEvery = Seconds(1);

}  // namespace

World::World(uint64_t seed, WorldOptions options, paxsim::SimSetup setup)
    : Sim(seed, options.link, options.disk, std::move(setup)),
      options_(std::move(options)),
      placement_(PlacementOf(options_)),
      health_(options_.nodes),
      no_gap_(&judge_, &placement_, &health_, GapBoundsOf(options_)),
      history_(static_cast<uint32_t>(options_.objects.size())),
      watch_(&judge_, &history_, options_.nodes, std::bind_front(&World::TrackOf, this)) {
  for (uint32_t i = 1; i <= options_.nodes; ++i) AddNode();
  for (uint32_t s = 0; s < placement_.shards(); ++s)
    members_.push_back({{placement_.InitialMembersOf(ShardId(s))}});
  for (const std::string& object : options_.objects) watch_.Intern(object);
  for (const ShardId shard : shards())
    claims_.emplace_back(&judge_, &watch_.ledger(), &placement_, shard);
  // Older binaries have no joint quorums, and five initial members permanently have two replicas in
  // one zone.
  if (options_.guests == nullptr && options_.old_data_format == 0 &&
      placement_.nodes().size() != kReplicasMax)
    no_gap_.SetZones(ZonesOf(options_));

  if (options_.between_regions > Duration()) SeparateRegions();
  network_.set_frame_size(
      [](const Frame& frame) { return WireSize(static_cast<const Message&>(*frame)); });
  if (options_.guests == nullptr) WatchTraffic();
  if (options_.old_protocol != 0)
    network_.set_split(std::bind_front(&World::SplitForOldLink, this));
  if (options_.wire) {
    network_.set_carry([this](const Frame& frame, FrameNumber number, bool corrupt) {
      return CarryByWire(frame, number, corrupt);
    });
  }
  const HostContext context{this,
                            &queue_,
                            &placement_,
                            &options_,
                            &judge_,
                            &watch_,
                            &no_gap_,
                            &command_watch_,
                            &monitors_,
                            [this](NodeId node) {
                              if (serving(node)) Notify(node, NodeChange::kServes);
                              NegotiateDataFormat(*this, node);
                            },
                            std::bind_front(&World::OnMembers, this)};
  for (const NodeId node : nodes()) {
    for (const ShardId shard : shards()) {
      hosts_.push_back(
          std::make_unique<ReplicaHost>(context, node, shard, &claims_[shard.value()]));
      by_actor_[hosts_.back()->actor()] = hosts_.back().get();
    }
  }
  AgreeOnFirstDataFormat(*this);
  CheckRequestsLater();
}

World::~World() = default;

void World::SeparateRegions() {
  const auto are_apart = [this](NodeId one, NodeId other) {
    return InDifferentRegions(options_, one, other);
  };
  regions_.emplace(&judge_, are_apart);
  for (const NodeId node : nodes()) {
    for (const NodeId other : nodes()) {
      if (are_apart(node, other)) network_.SetDistance(node, other, options_.between_regions);
    }
    for (const ShardId shard : shards()) regions_->OnMembers(node, shard, NewestOf(shard));
  }
}

void World::WatchTraffic() {
  traffic_.emplace(&judge_, options_.shard);
  network_.set_on_deliver([this](NodeId from, ShardId shard, NodeId to, const Frame& frame) {
    const Hop hop{from, shard, to};
    delivery_ = {queue_.dispatched(), hop, std::static_pointer_cast<const Message>(frame)};
    traffic_->OnDeliver(hop, delivery_.message, delivery_.event, network_.Underway(to, from));
    for (Monitor* monitor : monitors_) monitor->OnDeliver(hop, *delivery_.message);
    bundles_.OnDeliver(hop, *delivery_.message, &delivered_items_);
    for (const Message& single : delivered_items_) {
      traffic_->NoteAnswer(hop, single);
      for (Monitor* monitor : monitors_) monitor->OnDeliver(hop, single);
    }
  });
}

const Message* World::delivered() const {
  return delivery_.event == queue_.dispatched() ? delivery_.message.get() : nullptr;
}

const Message* World::RepliedTo(const Hop& hop) const {
  return delivery_.hop.Back().Key() == hop.Key() ? delivered() : nullptr;
}

std::optional<std::vector<Frame>> World::SplitForOldLink(NodeId from, ShardId shard, NodeId to,
                                                         const Frame& frame) {
  const auto& message = static_cast<const Message&>(*frame);
  if (!std::holds_alternative<RowMessage>(message.body)) return std::nullopt;
  const uint32_t version = std::min(host(from, shard).speaks_upto(), host(to, shard).speaks_upto());
  if (version >= kOldestProtocolVersion) return std::nullopt;
  std::vector<Message> singles;
  bundles_.OnSend({from, shard, to}, message, &singles);
  // Several read queries, which come last, stay together in one ReadBundle.
  ReadBundle reads;
  for (const Message& single : singles) {
    if (const auto* query = std::get_if<ReadQuery>(&single.body)) reads.queries.push_back(*query);
  }
  if (reads.queries.size() > 1) {
    for (size_t i = 1; i < reads.queries.size(); ++i) singles.pop_back();
    singles.back().body = std::move(reads);
  }
  return FramesOf(std::move(singles));
}

void World::CheckSent(const Hop& hop, const Message& message) {
  const auto [from, shard, to] = hop;
  // Trace the message first, so that the trace shows it even if an oracle rejects it.
  if (tracing()) Trace("n" + ToString(from) + " -> n" + ToString(to) + "  " + ToString(message));
  watch_.OnSend(from, to, message);
  claims_[shard.value()].OnSend(from, to, message);
  no_gap_.OnSend(from, message, now());
  host(from, shard).OnSend(message);
  if (regions_.has_value()) regions_->OnSend(from, to, shard, ConfigurationOf(shard), message);
  if (traffic_.has_value()) traffic_->OnSend(hop, message, queue_.dispatched());
  for (Monitor* monitor : monitors_) monitor->OnSend(hop, message);
  if (on_message_) on_message_(hop, message);
}

void World::OnSend(NodeId from, ShardId shard, NodeId to, const Frame& frame) {
  const auto& message = static_cast<const Message&>(*frame);
  const Hop hop{from, shard, to};
  bundles_.OnSend(hop, message, &sent_items_);
  if (sent_items_.empty()) {
    CheckSent(hop, message);
  } else if (tracing()) {
    Trace("n" + ToString(from) + " -> n" + ToString(to) + "  " + ToString(message));
  }
  for (const Message& single : sent_items_) CheckSent(hop, single);
  Reach(from, milestones::kSends);
  const auto* const notice = std::get_if<MembersNotice>(&message.body);
  ConfigurationId& taken_over = members_[shard.value()].taken_over[IndexOf(from)];
  if (notice != nullptr && notice->taken_over && notice->configuration.id > taken_over) {
    taken_over = notice->configuration.id;
    Reach(from, milestones::kTakesOver);
  }
}

MembersTrack World::TrackOf(std::string_view object) const {
  const ShardMembers& of_shard = members_[placement_.ShardOfObject(object).value()];
  MembersTrack track{{}, of_shard.counts_by};
  for (const Configuration& one : of_shard.configurations)
    track.Add(one.HoldersOf(object), one.HandoverOf(object));
  return track;
}

void World::OnMembers(NodeId node, ShardId shard, const Configuration& configuration) {
  if (observed()) Remark(node, "uses " + ToString(configuration), Topic::kConfiguration);
  auto& [known, counts_by, taken_over] = members_[shard.value()];
  const auto id = static_cast<uint16_t>(configuration.id.value());
  if (id > counts_by[IndexOf(node)]) Reach(node, milestones::kSwitchesMembers);
  counts_by[IndexOf(node)] = std::max(counts_by[IndexOf(node)], id);
  if (id == known.size()) no_gap_.OnMembers(shard, known.emplace_back(configuration), now());
  CHECK_MSG(id < known.size() && ToString(known[id]) == ToString(configuration),
            "node " + ToString(node) + " is the only node that uses the configuration " +
                ToString(configuration));
  if (regions_.has_value()) regions_->OnMembers(node, shard, configuration);
  for (Monitor* monitor : monitors_) monitor->OnMembers(node, shard, configuration);
  for (ObjectTrack& object : watch_.ledger().objects()) {
    if (placement_.ShardOfObject(object.name) == shard)
      watch_.OnMembers(node, object, configuration);
  }
}

Frame World::CarryByWire(const Frame& frame, FrameNumber number, bool corrupt) {
  const auto& message = static_cast<const Message&>(*frame);
  std::string bytes;
  bytes_.Encode(message, &bytes);
  if (corrupt) {
    const uint64_t bit = number.value() * 0x9E3779B97F4A7C15 % (bytes.size() * 8);
    bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ 1 << bit % 8);
  }
  absl::StatusOr<std::shared_ptr<const Message>> decoded = bytes_.Decode(bytes);
  if (decoded.ok() == corrupt) {
    judge_.Fail("the wire carries messages",
                corrupt ? "a flipped bit was not noticed: " + ToString(message)
                        : "a message is not decoded as it was sent: " + ToString(message) + ": " +
                              std::string(decoded.status().message()));
  }
  return decoded.ok() ? Frame(*std::move(decoded)) : frame;
}

void World::OnNodeChange(NodeId node, NodeChange change) {
  if (change == NodeChange::kStarts) {
    if (regions_.has_value()) regions_->OnStart(node);
    for (Monitor* monitor : monitors_) monitor->OnStart(node);
  } else if (change == NodeChange::kServes) {
    health_.EndFault(node, NodeFault::kPaused, now());
    health_.EndFault(node, NodeFault::kDown, network_.ConnectedFrom(node));
  } else if (change != NodeChange::kResumes) {
    health_.BeginFault(node, change == NodeChange::kPauses ? NodeFault::kPaused : NodeFault::kDown);
  }
}

void World::CheckRequestsLater() {
  queue_.Schedule(now() + kRequestCheckEvery, kWorld, EventKind::kWorld, [this] {
    for (const NodeId node : nodes()) {
      NegotiateDataFormat(*this, node);
      for (auto& shard : HostsOf(node)) {
        shard->CheckRequests();
        NoteStats(node, *shard);
      }
    }
    CheckRequestsLater();
  });
}

void World::NoteStats(NodeId node, const ReplicaHost& host) {
  if (!host.holds()) return;
  const ShardStats stats = host.replica().stats();
  // A disk may count as lost after a crash. Its node is healthy again when it votes on all objects.
  if (health_.HealthyFrom(node).has_value() &&
      (stats.objects_recovering > 0 || !host.generations().knows_all)) {
    health_.BeginFault(node, NodeFault::kDamagedDisk, now() + kRequestCheckEvery);
  }
  const uint64_t may_stay = uint64_t{options_.shard.resident_objects_max} + stats.queued;
  if (stats.resident_objects <= may_stay) return;
  resident_beyond_ = std::max(resident_beyond_, stats.resident_objects - may_stay);
}

void World::ExchangeBuild(NodeId node) {
  KillProcess(node);
  for (const auto& host : HostsOf(node)) host->ExchangeBuild();
  Start(node);
}

void World::Resume(NodeId node) {
  if (!paused(node)) return;
  Simulation::Resume(node);
  health_.EndFault(node, NodeFault::kPaused, network_.ConnectedFrom(node));
}

bool World::undamaged(NodeId node) const {
  if (options_.store.repair) return true;  // The store must repair itself from the other replicas.
  const auto& shards = HostsOf(node);
  return std::none_of(shards.begin(), shards.end(),
                      [](const auto& shard) { return shard->HasLostData(); });
}

bool World::majority_undamaged() const {
  const bool repairs = options_.store.repair;
  const auto was_added_twice = [&](NodeId node) {
    return std::ranges::any_of(members_, [node](const ShardMembers& shard) {
      return WasAddedTwiceWithOneDisk(shard.configurations, node);
    });
  };
  if (repairs && !options_.majority_may_be_lost && std::ranges::none_of(nodes(), was_added_twice))
    return true;
  const auto has_lost_data = [&](NodeId node) {
    if (was_added_twice(node)) return true;
    return std::ranges::any_of(HostsOf(node), [&](const auto& shard) {
      // A store that repairs itself discards what it cannot read.
      const DiskCounters& counters = shard->disk().counters();
      return shard->HasLostData() || (repairs && counters.failed_reads + counters.misreads > 0);
    });
  };
  for (const ShardId shard : shards()) {
    // After a change of members, any two nodes may have been in one group of three.
    if (NewestOf(shard).changed() && std::ranges::count_if(nodes(), has_lost_data) > 1)
      return false;
    for (const SlotGroup& group : NewestOf(shard).AllGroups()) {
      const auto lost = static_cast<size_t>(std::ranges::count_if(group.nodes, has_lost_data));
      if (2 * lost >= group.nodes.size()) return false;
    }
  }
  return true;
}

std::vector<ReplicaAbility> World::Abilities() const {
  std::vector<ReplicaAbility> abilities;
  for (const NodeId node : nodes()) {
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
  command_watch_.store_time.OnDrift(drift.value());
}

void World::JumpWall(NodeId node, Duration by) {
  Simulation::JumpWall(node, by);
  command_watch_.store_time.OnJump(node, by);
}

void World::OnEventEnded() {
  if (const auto host = by_actor_.find(queue_.running()); host != by_actor_.end()) {
    if (const Router* router = host->second->router()) router->CheckInvariants();
  }
  for (Work& check : std::exchange(after_event_, {})) std::move(check)();
  Sim::OnEventEnded();
}

}  // namespace paxosstore::sim
