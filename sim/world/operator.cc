#include "sim/world/operator.h"

#include <algorithm>

#include "core/base/status_macros.h"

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
    const uint32_t group = shard.value() / world_->placement().slices();
    const std::optional<MemberChange> change = target_->NextChange(group, world_->MembersOf(shard));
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
  Layout layout{{}, {{order.node, zones.at(order.node)}}, removed_};
  for (uint32_t group = 0; group < placement.groups(); ++group) {
    const std::vector<NodeId>& members = world_->MembersOf(ShardId(group * placement.slices()));
    layout.groups.emplace_back(members.begin(), members.end());
    for (const NodeId node : members) layout.zones[node] = zones.at(node);
  }
  if (order.kind == Order::Kind::kRemove) layout.leaving.insert(order.node);
  const absl::Status possible =
      order.kind == Order::Kind::kMove
          ? layout.MoveGroups({order.group % placement.groups()}, {order.node})
      : order.kind == Order::Kind::kAdd ? layout.Balance({order.node})
                                        : layout.Balance();
  return possible.ok() ? std::optional(layout) : std::nullopt;
}

Router* Operator::Reach(NodeId node, ShardId shard) const {
  return world_->paused(node) ? nullptr : world_->host(node, shard).router();
}

absl::Status Operator::Ask(ShardId shard, MemberChange change) {
  Router* const concerned = Reach(change.member.id, shard);
  if (change.kind == MemberChange::Kind::kAdd) {
    if (concerned == nullptr) return absl::UnavailableError("it is down");
    ASSIGN_OR_RETURN(change.member.blank, concerned->tenancy().Prepare());
  } else if (concerned != nullptr && !concerned->StepBack()) {
    return absl::UnavailableError("it has requests under way");
  }
  const std::vector<NodeId>& members = world_->MembersOf(shard);
  Router* const asked = Reach(members[rounds_ % members.size()], shard);
  if (asked == nullptr) return absl::UnavailableError("a member is down");
  return asked->tenancy().ChangeMembers(world_->ConfigurationOf(shard), change);
}

std::optional<std::string> Operator::FindUnfinished() const {
  if (!orders_.empty()) return last_answer_;
  if (rounds_ == 0) return std::nullopt;
  for (const ShardId shard : world_->shards()) {
    const std::vector<NodeId>& members = world_->MembersOf(shard);
    for (const NodeId node : world_->nodes()) {
      const std::string who = "shard " + ToString(shard) + ": node " + ToString(node);
      Router* const router = Reach(node, shard);
      if (router == nullptr) return who + " is down";
      const Membership seen = router->tenancy().membership();
      if (seen.configuration.Nodes() != members) return who + " does not know the members";
      if (seen.configuration.Find(node) != nullptr) {
        if (seen.taken_over != members)
          return who + " does not know that all members have taken over";
      } else if (const Shard* left = router->tenancy().shard();
                 left != nullptr && !seen.configuration.WasRemoved(node)) {
        if (left->membership().configuration.changed())
          return who + " keeps what it has given away";
      }
    }
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
