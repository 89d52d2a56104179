#include "sim/world/operator.h"

#include <algorithm>

#include "core/base/status_macros.h"
#include "core/replica/membership/members_object.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kAskEvery = Milliseconds(3);

}  // namespace

void Operator::Take(const Order& order) {
  orders_.push_back(order);
  if (orders_.size() == 1) WorkLater();
}

void Operator::WorkLater() {
  world_->queue().Schedule(world_->now() + kAskEvery, kWorld, EventKind::kWorld, [this] {
    Work();
    if (!orders_.empty()) WorkLater();
  });
}

void Operator::Work() {
  if (!target_.has_value()) target_ = Plan(orders_.front());
  if (!target_.has_value()) return orders_.pop_front();
  ++rounds_;
  bool arrived = true;
  for (const ShardId shard : world_->shards()) {
    const std::optional<MemberChange> change =
        target_->NextChange(world_->NewestOf(shard), world_->placement().SlotsOf(shard));
    if (!change.has_value()) continue;
    arrived = false;
    last_answer_ = "shard " + ToString(shard) + ", node " + ToString(change->member.id) + ": " +
                   std::string(Ask(shard, *change).message());
  }
  if (!arrived) return;
  removed_ = target_->leaving;
  target_.reset();
  orders_.pop_front();
}

std::optional<Layout> Operator::Plan(const Order& order) const {
  const std::map<NodeId, std::string> zones = ZonesOf(world_->options());
  const Placement& placement = world_->placement();
  const std::set<NodeId> receivers = ReceiversWith(world_->options(), order.node);
  Layout layout{{}, {}, removed_, /*may_cut=*/world_->options().parts > 0};
  for (const NodeId node : receivers) layout.zones[node] = zones.at(node);
  for (uint32_t set = 0; set < placement.sets(); ++set) {
    const ShardId first(set * placement.slices());
    layout.Include(world_->NewestOf(first).GroupsIn(placement.SlotsOf(first)));
    for (const NodeId node : world_->MembersOf(first)) layout.zones[node] = zones.at(node);
  }
  if (order.kind == Order::Kind::kRemove) layout.leaving.insert(order.node);
  const absl::Status possible =
      order.kind == Order::Kind::kMove
          ? layout.Move(SlotsOfMovable(world_->options(), order.movable), receivers)
      : order.kind == Order::Kind::kAdd ? layout.Balance({order.node})
                                        : layout.Balance();
  return possible.ok() ? std::optional(layout) : std::nullopt;
}

Replica* Operator::Reach(NodeId node, ShardId shard) const {
  ReplicaHost& host = world_->host(node, shard);
  return host.serves() && !world_->paused(node) ? &host.replica() : nullptr;
}

absl::Status Operator::Ask(ShardId shard, MemberChange change) {
  Replica* const concerned = Reach(change.member.id, shard);
  if (change.kind == MemberChange::Kind::kAdd) {
    if (concerned == nullptr) return absl::UnavailableError("it is down");
    for (const auto& [node, zone] : target_->zones) {
      if (node != change.member.id && zone == change.member.zone) change.same_zone.push_back(node);
    }
    if (world_->NewestOf(shard).Find(change.member.id) == nullptr) {
      ASSIGN_OR_RETURN(change.member.blank, concerned->Prepare());
    }
  } else if (concerned != nullptr && !concerned->StepBack(change.slots)) {
    return absl::UnavailableError("it has requests under way");
  }
  const std::vector<NodeId> keepers =
      KeepersOf(world_->placement(), shard, world_->NewestOf(shard));
  Replica* const asked = Reach(keepers[rounds_ % keepers.size()], shard);
  if (asked == nullptr) return absl::UnavailableError("a member is down");
  return asked->ChangeMembers(world_->ConfigurationOf(shard), change);
}

std::optional<std::string> Operator::FindUnfinished() const {
  if (!orders_.empty()) return last_answer_;
  if (rounds_ == 0) return std::nullopt;
  for (const ShardId shard : world_->shards()) {
    const std::vector<NodeId> members = world_->MembersOf(shard);
    for (const NodeId node : world_->nodes()) {
      const std::string who = "shard " + ToString(shard) + ": node " + ToString(node);
      const Replica* const replica = Reach(node, shard);
      if (replica == nullptr) return who + " is down";
      const Replica::Standing seen = replica->standing();
      if (seen.members.id != world_->ConfigurationOf(shard))
        return who + " does not know the members";
      const bool is_member = seen.members.Find(node) != nullptr;
      if (is_member && seen.taken_over != members)
        return who + " does not know that all members have taken over";
      if (!is_member && seen.has_files && !seen.members.WasRemoved(node))
        return who + " keeps what it has given away";
    }
  }
  return FindLeftover();
}

std::optional<std::string> Operator::FindLeftover() const {
  for (const ObjectTrack& object : world_->watch().ledger().objects()) {
    for (const NodeId node : world_->MembersOf(world_->placement().ShardOfObject(object.name))) {
      if (object.members.IsHeldBy(node)) continue;
      ReplicaHost& host = world_->HostOf(node, object.name);
      const DiskModel::QuietReads quiet(&host.disk());
      const absl::StatusOr<LogState> left = host.replica().Load(object.name);
      if (!left.ok() || left->chosen != EntryId() || left->pending != AcceptorState() ||
          host.replica().Applied(object.name) != EntryId()) {
        return "node " + ToString(node) + " keeps " + object.name + ", which it has given away";
      }
    }
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
