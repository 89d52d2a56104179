#include "sim/store/oracles/regions.h"

#include <algorithm>
#include <variant>

namespace paxosstore::sim {

namespace {

bool ConcernsOtherGroups(NodeId from, const Configuration& members, const Message& message) {
  if (members.groups.empty()) return false;
  // A fetch names no object. The request that it belongs to has already been checked.
  if (const auto* passed = std::get_if<ForwardQuery>(&message.body))
    return passed->fetch.has_value() || !members.Holds(from, passed->request.object);
  if (const auto* waiters = std::get_if<WaiterNotice>(&message.body))
    return !members.Holds(from, waiters->object);
  if (const auto* listing = std::get_if<ListQuery>(&message.body)) return listing->with_keys;
  return std::holds_alternative<RejoinQuery>(message.body) ||
         std::holds_alternative<RejoinReply>(message.body);
}

}  // namespace

void Regions::OnMembers(NodeId node, ShardId shard, const Configuration& configuration) {
  const auto is_far = [&](NodeId other) { return are_apart_(node, other); };
  const auto reaches_out = [&](const SlotGroup& group) {
    return group.Has(node) && std::ranges::any_of(group.nodes, is_far);
  };
  at_home_.erase({node, shard});
  if (configuration.Find(node) != nullptr &&
      std::ranges::none_of(configuration.AllGroups(), reaches_out))
    at_home_[{node, shard}] = configuration;
}

void Regions::OnStart(NodeId node) {
  std::erase_if(at_home_, [node](const auto& replica) {
    return replica.first.first == node && replica.second.changed();
  });
}

// Only one of two nodes polls the other. So heartbeats that both nodes send on their own count as
// neither a poll nor an answer.
bool Regions::IsPollOrAnswer(NodeId from, NodeId to, ShardId shard, const Message& message) {
  const auto* beat = std::get_if<Heartbeat>(&message.body);
  if (beat == nullptr) return false;
  if (!beat->first) return polls_.contains({shard, to, from});
  polls_.erase({shard, to, from});
  polls_.emplace(shard, from, to);
  return true;
}

void Regions::OnSend(NodeId from, NodeId to, ShardId shard, ConfigurationId newest,
                     const Message& message) {
  if (!are_apart_(from, to)) return;
  const auto* const waiters = std::get_if<WaiterNotice>(&message.body);
  if (waiters != nullptr) {
    // Like a forwarded request, a subscription from another region may be answered.
    if (waiters->subscribes) subscriptions_.emplace(shard, from, to);
    if (subscriptions_.contains({shard, to, from})) return;
  }
  if (message.configuration == newest && IsPollOrAnswer(from, to, shard, message)) return;
  const auto at_home = at_home_.find({from, shard});
  const bool may_cross = std::holds_alternative<ForwardReply>(message.body) ||
                         std::holds_alternative<ListReply>(message.body) ||
                         std::holds_alternative<MembersNotice>(message.body);
  if (may_cross || at_home == at_home_.end() || at_home->second.id != newest) return;
  if (ConcernsOtherGroups(from, at_home->second, message)) return;
  judge_->Fail(kName, "shard " + ToString(shard) + " is in the region of node " + ToString(from) +
                          ", which sends to node " + ToString(to) + ": " + ToString(message));
}

}  // namespace paxosstore::sim
