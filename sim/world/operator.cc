#include "sim/world/operator.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kAskEvery = Milliseconds(3);

}  // namespace

void Operator::Order(MemberChange::Kind kind, NodeId node) {
  orders_.push_back({kind, {node}});
  if (orders_.size() == 1) AskLater();
}

void Operator::AskLater() {
  world_->queue().Schedule(world_->now() + kAskEvery, kWorld, EventKind::kWorld, [this] {
    Ask();
    if (!orders_.empty()) AskLater();
  });
}

Shard* Operator::Reach(NodeId node, ShardId shard) const {
  return world_->paused(node) ? nullptr : world_->host(node, shard).shard();
}

void Operator::Ask() {
  MemberChange change = orders_.front();
  const std::vector<NodeId>& members = world_->MembersOf(shard_);
  Shard* asked = Reach(members[asked_++ % members.size()], shard_);
  // One that is behind would refuse what the last change has made possible.
  if (asked == nullptr || asked->membership().configuration.id != world_->ConfigurationOf(shard_))
    return;
  if (change.kind == MemberChange::Kind::kAdd) {
    const Shard* newcomer = Reach(change.member.id, shard_);
    if (newcomer == nullptr) return;
    change.member.blank = newcomer->membership().blank;
  }
  const absl::Status answer = asked->ChangeMembers(change);
  last_answer_ = std::string(answer.message());
  if (absl::IsUnavailable(answer)) return;
  shard_ = ShardId((shard_.value() + 1) % world_->placement().shards());
  if (shard_ == ShardId()) orders_.pop_front();
}

std::optional<std::string> Operator::FindUnfinished() const {
  if (!orders_.empty()) return "node " + ToString(orders_.front().member.id) + ": " + last_answer_;
  for (uint32_t s = 0; asked_ > 0 && s < world_->placement().shards(); ++s) {
    const std::vector<NodeId>& members = world_->MembersOf(ShardId(s));
    for (const NodeId node : members) {
      const Shard* shard = Reach(node, ShardId(s));
      if (shard != nullptr && shard->membership().taken_over == members) continue;
      return "node " + ToString(node) + " does not know that all members have taken over";
    }
  }
  return std::nullopt;
}

}  // namespace paxosstore::sim
