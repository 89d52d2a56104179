#include "sim/oracles/regions.h"

#include <algorithm>
#include <variant>

namespace paxosstore::sim {

void Regions::OnMembers(NodeId node, ShardId shard, const Configuration& configuration) {
  const auto is_far = [&](const Member& member) { return are_apart_(node, member.id); };
  at_home_.erase({node, shard});
  if (configuration.Find(node) != nullptr && std::ranges::none_of(configuration.members, is_far))
    at_home_[{node, shard}] = configuration.id;
}

void Regions::OnStart(NodeId node) {
  std::erase_if(at_home_, [node](const auto& replica) {
    return replica.first.first == node && replica.second != ConfigurationId();
  });
}

void Regions::OnSend(NodeId from, NodeId to, ShardId shard, ConfigurationId newest,
                     const Message& message) {
  if (!are_apart_(from, to)) return;
  const auto at_home = at_home_.find({from, shard});
  const bool may_cross = std::holds_alternative<ForwardReply>(message.body) ||
                         std::holds_alternative<ListReply>(message.body) ||
                         std::holds_alternative<MembersNotice>(message.body);
  if (may_cross || at_home == at_home_.end() || at_home->second != newest) return;
  judge_->Fail(kName, "shard " + ToString(shard) + " is in the region of node " + ToString(from) +
                          ", which sends to node " + ToString(to) + ": " + ToString(message));
}

}  // namespace paxosstore::sim
