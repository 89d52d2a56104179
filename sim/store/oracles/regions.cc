// Oracle "requests stay in their region": if all groups of a replica lie in its own region, no
// request of its clients for its own slots leaves that region. Such a replica may send only these
// messages to another region:
//
// - Replies to requests that were forwarded from there, and membership notices.
// - Forwarded requests for other groups of its shard, and the messages to rejoin with their keepers
//   (the members that vote on the configuration).
// - The heartbeats with which a keeper polls the members before a change, and their answers.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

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

class Regions final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  explicit Regions(const Context& context) : Oracle(context) {
    for (const NodeId node : cluster().all_nodes()) {
      for (const ShardId shard : cluster().shards())
        OnMembers(node, shard, cluster().NewestOf(shard));
    }
  }

  void OnMembers(NodeId node, ShardId shard, const Configuration& members) override {
    if (!has_regions_) return;
    const auto is_far = [&](NodeId other) {
      return InDifferentRegions(cluster().options(), node, other);
    };
    const auto reaches_out = [&](const SlotGroup& group) {
      return group.Has(node) && std::ranges::any_of(group.nodes, is_far);
    };
    at_home_.erase({node, shard});
    if (members.Find(node) != nullptr && std::ranges::none_of(members.AllGroups(), reaches_out))
      at_home_[{node, shard}] = members;
  }

  // The node may have lost its disk, and with it a changed configuration.
  void OnStart(NodeId node) override {
    std::erase_if(at_home_, [node](const auto& replica) {
      return replica.first.first == node && replica.second.changed();
    });
  }

  void OnSend(const Hop& hop, const Message& message) override {
    const auto [from, shard, to] = hop;
    if (!has_regions_ || !InDifferentRegions(cluster().options(), from, to)) return;
    const ConfigurationId newest = cluster().ConfigurationOf(shard);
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
    if (at_home == at_home_.end()) return;
    if (!Judges(tally(), at_home->second.id != newest ? kMembersChanged : nullptr)) return;
    if (may_cross || ConcernsOtherGroups(from, at_home->second, message)) return;
    Fail("shard " + ToString(shard) + " is in the region of node " + ToString(from) +
         ", which sends to node " + ToString(to) + ": " + ToString(message));
  }

 private:
  // Only one of two nodes polls the other. So heartbeats that both nodes send on their own count as
  // neither a poll nor an answer.
  bool IsPollOrAnswer(NodeId from, NodeId to, ShardId shard, const Message& message) {
    const auto* beat = std::get_if<Heartbeat>(&message.body);
    if (beat == nullptr) return false;
    if (!beat->first) return polls_.contains({shard, to, from});
    polls_.erase({shard, to, from});
    polls_.emplace(shard, from, to);
    return true;
  }

  const bool has_regions_ = cluster().options().between_regions > Duration();
  // The configuration of each replica whose groups all lie in its own region.
  std::map<std::pair<NodeId, ShardId>, Configuration> at_home_;
  // Records for each pair of nodes which one last sent the other a heartbeat that asks for an
  // answer (a poll), as (shard, polling node, polled node).
  std::set<std::tuple<ShardId, NodeId, NodeId>> polls_;
  // The shard, the sender and the receiver of each subscription to WaiterNotices between regions.
  std::set<std::tuple<ShardId, NodeId, NodeId>> subscriptions_;
};
STORE_ORACLE(Regions, "requests stay in their region",
             "If all replicas of an object are in a node's region, the node serves the object "
             "without a message to another region.");

}  // namespace
}  // namespace paxosstore::sim
