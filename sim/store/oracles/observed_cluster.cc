#include "sim/store/oracles/observed_cluster.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "core/model/limits.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/convergence.h"
#include "sim/store/oracles/fault_free.h"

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

// Describes a key that the replicas still store although it expired before `now`.
std::optional<std::string> FindExpiredKey(const std::string& object,
                                          const std::vector<ReplicaState>& replicas, Instant now) {
  const int64_t now_ms = SimClock::kWallStart.ms + now.ns / Milliseconds(1).ns;
  if (replicas.empty() || replicas[0].log.chosen_value == nullptr) return {};
  const auto state = model::DecodeObjectState(replicas[0].log.chosen_value->payload);
  const model::StoredKeys keys = state.ok() ? CountKeys(*state) : model::StoredKeys();
  if (keys.expiring == 0 || keys.first_expiry_ms >= now_ms) return std::nullopt;
  return object + " still has a key that expired " + std::to_string(now_ms - keys.first_expiry_ms) +
         " ms ago";
}

}  // namespace

ObservedCluster::ObservedCluster(Judge* judge, WorldOptions options)
    : world_options_(std::move(options)),
      bundles_(judge),
      replicas_(size_t{world_options_.nodes} * placement_.shards()),
      oracles_(judge, &history_, world_options_.nodes,
               std::bind_front(&ObservedCluster::TrackOf, this), this) {
  for (uint32_t i = 1; i <= world_options_.nodes; ++i) all_nodes_.emplace_back(i);
  for (const ShardId shard : shards()) books_.emplace_back(&oracles_.ledger(), &placement_, shard);
  for (const std::string& object : world_options_.objects) oracles_.Intern(object);
  // Older binaries have no joint quorums, and five initial members permanently have two replicas in
  // one zone.
  if (world_options_.guests == nullptr && world_options_.old_data_format == 0 &&
      placement_.nodes().size() != kReplicasMax)
    joint_zones_ = ZonesOf(world_options_);
}

std::vector<ShardId> ObservedCluster::shards() const {
  std::vector<ShardId> all;
  for (uint32_t s = 0; s < placement_.shards(); ++s) all.emplace_back(s);
  return all;
}

MembersTrack ObservedCluster::TrackOf(std::string_view object) {
  MembersTrack track;
  track.shard = placement_.ShardOfObject(object);
  ClaimBook& book = books_[track.shard.value()];
  for (const NodeId node : all_nodes_)
    track.counts_by[IndexOf(node)] = static_cast<uint16_t>(book.Of(node).newest_known.value());
  for (const Configuration& one : book.configurations())
    track.Add(one.HoldersOf(object), one.HandoverOf(object));
  return track;
}

// --- Events

std::span<const Message> ObservedCluster::ObserveFrame(const Hop& hop, const Message& message) {
  bundles_.OnSend(hop, message, &sent_items_);
  if (sent_items_.empty()) return {&message, 1};
  return sent_items_;
}

void ObservedCluster::ObserveDelivery(const Hop& hop, const Frame& frame) {
  delivery_hop_ = hop;
  delivered_ = std::static_pointer_cast<const Message>(frame);
  oracles_.Notify<&Oracle::OnDeliver>(hop, *delivered_);
  bundles_.OnDeliver(hop, *delivered_, &delivered_items_);
  for (const Message& single : delivered_items_) oracles_.Notify<&Oracle::OnDeliver>(hop, single);
}

void ObservedCluster::ObserveEventEnd() {
  for (Work& check : std::exchange(after_event_, {})) std::move(check)();
  delivered_.reset();
}

const Message* ObservedCluster::RepliedTo(const Hop& hop) const {
  return delivery_hop_.Back().Key() == hop.Key() ? delivered() : nullptr;
}

bool ObservedCluster::IsCurrent(const Hop& hop, const Message& message) const {
  const Shard* const shard = replica(hop.to, hop.shard).shard();
  return shard != nullptr && shard->is_member() &&
         shard->configuration().id == message.configuration &&
         replica(hop.to, hop.shard).generations().Of(hop.from) == message.generation;
}

void ObservedCluster::ObserveNodeChange(NodeId node, NodeChange change) {
  if (change == NodeChange::kStarts) {
    oracles_.Notify<&Oracle::OnStart>(node);
  } else if (change == NodeChange::kServes) {
    health_.EndFault(node, NodeFault::kPaused, Now());
    health_.EndFault(node, NodeFault::kDown, ConnectedFrom(node));
  } else if (change != NodeChange::kResumes) {
    health_.BeginFault(node, change == NodeChange::kPauses ? NodeFault::kPaused : NodeFault::kDown);
  }
}

void ObservedCluster::ObserveClockFault(NodeId node, Duration jump, int64_t drift) {
  clocks_were_wrong_ |= jump != Duration() || drift != 0;
  oracles_.Notify<&Oracle::OnClockFault>(node, jump, drift);
}

// --- The state of the replicas

bool ObservedCluster::undamaged(NodeId node) const {
  if (world_options_.store.repair)
    return true;  // The store must repair itself from the other replicas.
  return std::ranges::none_of(shards(),
                              [&](ShardId shard) { return replica(node, shard).HasLostData(); });
}

bool ObservedCluster::majority_undamaged() const {
  const bool repairs = world_options_.store.repair;
  const auto was_added_twice = [&](NodeId node) {
    return std::ranges::any_of(books_, [node](const ClaimBook& book) {
      return WasAddedTwiceWithOneDisk(book.configurations(), node);
    });
  };
  if (repairs && !world_options_.majority_may_be_lost &&
      std::ranges::none_of(all_nodes_, was_added_twice))
    return true;
  const auto has_lost_data = [&](NodeId node) {
    if (was_added_twice(node)) return true;
    return std::ranges::any_of(shards(), [&](ShardId shard) {
      // A store that repairs itself discards what it cannot read.
      const DiskCounters& counters = replica(node, shard).disk().counters();
      return replica(node, shard).HasLostData() ||
             (repairs && counters.failed_reads + counters.misreads > 0);
    });
  };
  for (const ShardId shard : shards()) {
    // After a change of members, any two nodes may have been in one group of three.
    if (NewestOf(shard).changed() && std::ranges::count_if(all_nodes_, has_lost_data) > 1)
      return false;
    for (const SlotGroup& group : NewestOf(shard).AllGroups()) {
      const auto lost = static_cast<size_t>(std::ranges::count_if(group.nodes, has_lost_data));
      if (2 * lost >= group.nodes.size()) return false;
    }
  }
  return true;
}

std::optional<std::vector<ReplicaState>> ObservedCluster::Replicas(const std::string& object) {
  std::vector<ReplicaState> replicas;
  for (const NodeId node : HoldersOf(object)) {
    if (!undamaged(node)) continue;
    const DiskModel::QuietReads quiet(&replica(node, object).disk());
    if (!replica(node, object).holds()) return std::nullopt;
    const Replica& process = replica(node, object).process();
    if (!process.CanBeCompared()) continue;
    replicas.push_back({node, process.Inspect(object), process.InspectElements(object)});
  }
  return replicas;
}

bool ObservedCluster::MayBeLost(const std::string& object) {
  if (majority_undamaged()) return false;
  return std::ranges::any_of(HoldersOf(object), [&](NodeId node) {
    const ObservedReplica& holder = replica(node, object);
    if (!undamaged(node) || !HasAllVotes(holder)) return true;
    if (holder.shard()->configuration().id != ConfigurationOf(holder.shard_id())) return true;
    const DiskModel::QuietReads quiet(&holder.disk());
    const LogState log = holder.process().Inspect(object);
    return log.recovering || holder.process().InspectElements(object).applied != ElementsDue(log);
  });
}

std::optional<std::string> ObservedCluster::FindOpenRequest() const {
  // A proposed request stays open until a majority answers.
  if (!majority_undamaged()) return std::nullopt;
  for (const NodeId node : all_nodes_) {
    if (!undamaged(node)) continue;
    for (const ShardId shard : shards()) {
      const ObservedReplica& one = replica(node, shard);
      const uint64_t queued = one.running() && !one.stopping() && one.process().serves()
                                  ? one.process().stats().queued
                                  : 0;
      if (queued > 0) {
        return "n" + ToString(node) + " still counts " + std::to_string(queued) + " requests";
      }
    }
  }
  return std::nullopt;
}

std::optional<std::string> ObservedCluster::FindDivergence(paxsim::Tally* tally) {
  const bool is_undamaged = majority_undamaged();
  uint64_t judged = 0;
  for (const ObjectTrack& object : oracles_.ledger().objects()) {
    if (!is_undamaged && MayBeLost(object.name)) continue;
    ++judged;
    const auto replicas = Replicas(object.name);
    if (!replicas.has_value()) return "a node does not serve";
    if (auto difference = sim::FindDivergence(object.name, *replicas)) return difference;
    if (clocks_were_wrong_) continue;
    if (auto left = FindExpiredKey(object.name, *replicas, Now())) return left;
  }
  if (tally == nullptr) return std::nullopt;
  tally->Judged(judged);
  if (!is_undamaged) tally->Exempt(kMajorityDamaged, oracles_.ledger().objects().size() - judged);
  return std::nullopt;
}

}  // namespace paxosstore::sim
