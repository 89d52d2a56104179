#include "sim/store/shards/operator.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/status_macros.h"
#include "core/cluster/members_object.h"
#include "core/replica/context/shard_options.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kAskEvery = Milliseconds(3);

}  // namespace

Operator::Operator(World* world)
    : world_(world),
      rules_(&world->judge(), ZonesOf(world->options())),
      has_only_grown_(!world->NewestOf(ShardId()).changed()) {
  if (has_only_grown_) rules_.CheckPartners(Groups());
}

void Operator::Add(NodeId node, Duration timeout) { Take({Order::Kind::kAdd, node}, timeout); }

void Operator::Remove(NodeId node, Duration timeout) {
  Take({Order::Kind::kRemove, node}, timeout);
}

void Operator::Move(int64_t movable, NodeId node, std::vector<NodeId> others, Duration timeout) {
  Take({Order::Kind::kMove, node, movable, std::move(others)}, timeout);
}

void Operator::AskFor(MemberChange::Kind step, int64_t movable, NodeId node, Duration timeout) {
  Take({Order::Kind::kStep, node, movable, {}, step}, std::max(timeout, kAskEvery));
}

void Operator::Take(Order order, Duration timeout) {
  if (orders_.empty() && rivals_.empty()) WorkLater();
  if (timeout == Duration()) return orders_.push_back(std::move(order));
  has_competed_ = true;
  world_->joint_zones().clear();  // A group of four may now lack its joint quorum.
  order.give_up_at = world_->now() + timeout;
  order.rounds = rivals_.size() + 1;
  rivals_.push_back(std::move(order));
}

void Operator::WorkLater() {
  world_->queue().Schedule(world_->now() + kAskEvery, kWorld, EventKind::kWorld, [this] {
    for (const ShardId shard : world_->shards()) {
      rules_.CheckLegal(shard, world_->NewestOf(shard));
      if (has_competed_) continue;
      rules_.CheckZones(world_->NewestOf(shard));
      if (!world_->joint_zones().empty()) rules_.CheckJointQuorums(world_->NewestOf(shard));
    }
    if (!orders_.empty() && Work(orders_.front())) orders_.pop_front();
    for (auto rival = rivals_.begin(); rival != rivals_.end();) {
      const bool ends = Work(*rival) || world_->now() >= rival->give_up_at;
      rival = ends ? rivals_.erase(rival) : rival + 1;
    }
    if (!orders_.empty() || !rivals_.empty()) WorkLater();
  });
}

bool Operator::Work(Order& order) {
  if (order.kind != Order::Kind::kStep && !order.target.has_value()) {
    order.target = Plan(order);
    if (!order.target.has_value()) return true;
    before_ = Groups();
  }
  ++rounds_;
  ++order.rounds;
  bool arrived = true;
  for (const ShardId shard : world_->shards()) {
    const std::optional<MemberChange> change = NextChange(order, shard);
    if (!change.has_value()) continue;
    const absl::Status answer = Ask(order, shard, *change);
    // Another operator may have made the plan impossible. Otherwise a refusal is a failure.
    if (has_competed_ && absl::IsFailedPrecondition(answer)) continue;
    if (order.kind == Order::Kind::kStep && answer.ok()) continue;
    arrived = false;
    last_answer_ = "shard " + ToString(shard) + ", node " + ToString(change->member.id) + ": " +
                   std::string(answer.message());
  }
  if (!arrived || has_competed_) return arrived;
  has_only_grown_ = has_only_grown_ && order.kind == Order::Kind::kAdd;
  if (order.kind == Order::Kind::kMove) return true;
  rules_.CheckRegionsKept(before_, Groups());
  if (world_->options().parts == 0) return true;
  rules_.CheckEven(Groups());
  if (has_only_grown_) rules_.CheckPartners(Groups());
  return true;
}

SlotSet Operator::SlotsOf(int64_t movable) const {
  return movable == kAllSlots ? SlotSet::All()
                              : SlotsOfMovable(world_->options(), static_cast<uint32_t>(movable));
}

std::vector<SlotGroup> Operator::Groups() const { return world_->NewestOf(ShardId()).AllGroups(); }

std::optional<Layout> Operator::Plan(const Order& order) const {
  const std::map<NodeId, std::string> zones = ZonesOf(world_->options());
  std::set<NodeId> receivers = ReceiversWith(world_->options(), order.node);
  if (receivers.size() == 1) receivers.insert(order.others.begin(), order.others.end());
  Layout layout;
  for (const NodeId node : receivers) layout.zones[node] = zones.at(node);
  for (const ShardId shard : world_->shards()) {
    const Configuration& now = world_->NewestOf(shard);
    layout.leaving.insert(now.former.begin(), now.former.end());
  }
  layout.Include(Groups());
  for (const NodeId node : world_->NewestOf(ShardId()).Nodes()) layout.zones[node] = zones.at(node);
  if (order.kind == Order::Kind::kRemove) layout.leaving.insert(order.node);
  const absl::Status possible = order.kind == Order::Kind::kMove
                                    ? layout.Move(SlotsOf(order.movable), receivers)
                                : order.kind == Order::Kind::kAdd ? layout.Balance({order.node})
                                                                  : layout.Balance();
  if (!possible.ok()) return std::nullopt;
  layout.zones = zones;  // Another operator may add any node before this plan is carried out.
  return layout;
}

std::optional<MemberChange> Operator::NextChange(const Order& order, ShardId shard) const {
  if (order.target.has_value()) return order.target->NextChange(world_->NewestOf(shard));
  MemberChange change{order.step, {order.node}, SlotsOf(order.movable)};
  change.member.zone = ZonesOf(world_->options()).at(order.node);
  return change;
}

Replica* Operator::Reach(NodeId node, ShardId shard) const {
  ReplicaHost& host = world_->host(node, shard);
  return host.serves() && !world_->paused(node) ? &host.replica() : nullptr;
}

absl::Status Operator::Ask(const Order& order, ShardId shard, MemberChange change) {
  Replica* const concerned = Reach(change.member.id, shard);
  if (change.kind == MemberChange::Kind::kAdd) {
    if (concerned == nullptr) return absl::UnavailableError("it is down");
    for (const auto& [node, zone] : ZonesOf(world_->options())) {
      if (node != change.member.id && zone == change.member.zone) change.same_zone.push_back(node);
    }
    const Configuration& now = world_->NewestOf(shard);
    if (now.Find(change.member.id) == nullptr && !now.WasRemoved(change.member.id)) {
      absl::StatusOr<decltype(change.member.blank)> blank;
      world_->ActAs(change.member.id, [&] { blank = concerned->Prepare(); });
      ASSIGN_OR_RETURN(change.member.blank, blank);
    }
  } else if (concerned != nullptr && AfterChange(world_->NewestOf(shard), change).ok()) {
    // A node that has drained its slots refuses forwarded requests for one time-out. If changes
    // compete, it may stay a member, and so may other nodes that have drained theirs.
    if (has_competed_) {
      world_->health().BeginFault(change.member.id, NodeFault::kPaused,
                                  world_->now() + world_->options().shard->request_timeout * 2,
                                  /*cause=*/1);
    }
    bool drained = false;
    world_->ActAs(change.member.id, [&] { drained = concerned->DrainSlots(change.slots); });
    if (!drained) return absl::UnavailableError("it has requests under way");
  }
  const std::vector<NodeId> keepers =
      KeepersOf(world_->placement(), shard, world_->NewestOf(shard));
  const NodeId keeper = keepers[order.rounds % keepers.size()];
  Replica* const asked = Reach(keeper, shard);
  if (asked == nullptr) return absl::UnavailableError("a member is down");
  absl::Status answer;
  world_->ActAs(keeper,
                [&] { answer = asked->ChangeMembers(world_->ConfigurationOf(shard), change); });
  return answer;
}

std::optional<std::string> Operator::FindUnfinished() const {
  if (!world_->majority_undamaged()) return std::nullopt;
  if (!orders_.empty() || !rivals_.empty()) return last_answer_;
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
  for (const ObjectTrack& object : world_->oracles().ledger().objects()) {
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
