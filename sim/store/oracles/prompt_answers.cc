// Oracle "answers are prompt". In two situations a missing answer is compensated for by a timer, so
// it costs a second or a resend interval, and nothing else shows it:
//
// 1. A node that was notified that its messages do not arrive may be refusing its clients. When its
//    next heartbeat does arrive, the receiver confirms that at once.
// 2. A read query may arrive just before its receiver has stored the new configuration that the
//    query uses. The receiver answers as soon as it has stored that configuration.
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class PromptAnswers final : public Oracle {
 public:
  using Oracle::Oracle;

  void OnStart(NodeId node) override { nodes_.erase(node); }

  void OnSend(const Hop& hop, const Message& message) override {
    if (const auto* beat = std::get_if<Heartbeat>(&message.body)) {
      std::set<uint64_t>& unheard = nodes_[hop.from].told_unheard;
      unheard.erase(hop.Key());
      if (!beat->hears && !beat->first) unheard.insert(hop.Key());
      owes_heartbeat_ &= cluster().RepliedTo(hop) == nullptr;
    } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
      due_.erase({hop.to, reply->round, reply->object});
    } else if (const auto* bundle = std::get_if<UnchangedBundle>(&message.body)) {
      for (const ReadQuery& query : bundle->queries)
        due_.erase({hop.to, query.round, query.object});
    }
  }

  void OnDeliver(const Hop& hop, const Message& message) override {
    if (std::holds_alternative<Heartbeat>(message.body)) OnHeartbeat(hop, message);
    const Shard* const shard = cluster().replica(hop.to, hop.shard).shard();
    if (shard == nullptr || message.configuration <= shard->configuration().id) return;
    Node& node = nodes_[hop.to];
    const bool has_room =
        node.early_messages[hop.shard]++ < THRESHOLD(kEarlyMessages, UINT64_MAX).value();
    const auto* query = std::get_if<ReadQuery>(&message.body);
    if (query != nullptr && shard->is_member() &&
        message.configuration == shard->configuration().id.Next())
      node.early[hop.shard].push_back({hop.from, message.configuration, *query, Now(), has_room});
  }

  void OnFirstLearnt(const ObjectTrack& object, EntryId, const Value& value) override {
    if (StringBytes(value) > cluster().options().shard->small_value_bytes_max)
      large_.insert(object.name);
  }

  void OnMembers(NodeId node, ShardId shard, const Configuration& members) override {
    // With new members, a replica may forget which of them it does not hear.
    for (const NodeId other : cluster().all_nodes())
      nodes_[node].told_unheard.erase(Hop{node, shard, other}.Key());
    const std::vector<Early> early = std::exchange(nodes_[node].early[shard], {});
    nodes_[node].early_messages.erase(shard);
    for (const Early& one : early) {
      if (one.configuration != members.id || !members.Holds(node, one.query.object)) continue;
      Tally& queries = tally("early queries");
      if (!queries.ExemptIf(!one.has_room, "too many messages wait for the configuration") &&
          !queries.ExemptIf(large_.contains(one.query.object), "a large answer may be held back") &&
          Judges(queries, DisturbanceSince(cluster(), one.arrived_at))) {
        due_.insert({one.from, one.query.round, one.query.object});
      }
    }
    cluster().AfterEvent([this, node] {
      if (due_.empty()) return;
      Fail("n" + ToString(node) + " has stored the new members, but drops a query of n" +
           ToString(std::get<NodeId>(*due_.begin())) + " that arrived earlier");
    });
  }

 private:
  struct Early {
    NodeId from;
    ConfigurationId configuration;
    ReadQuery query;
    Instant arrived_at;
    bool has_room;  // whether the receiver could keep one more message
  };
  struct Node {
    // A heartbeat tells a peer whether its messages reach the sender. This set holds the links to
    // the peers that this node has last told that they do not. Hop::Key identifies a link.
    std::set<uint64_t> told_unheard;
    std::map<ShardId, std::vector<Early>> early;
    // The number of messages of any kind that wait for the next configuration.
    std::map<ShardId, uint64_t> early_messages;
  };

  void OnHeartbeat(const Hop& hop, const Message& message) {
    if (!nodes_[hop.to].told_unheard.contains(hop.Back().Key())) return;
    if (tally().ExemptIf(!cluster().IsCurrent(hop, message), "the heartbeat is out of date") ||
        tally().ExemptIf(!cluster().replica(hop.to, hop.shard).DiskIsSound(),
                         "the receiver's store may have failed")) {
      return;
    }
    tally().Judged();
    owes_heartbeat_ = true;
    cluster().AfterEvent([this, hop] {
      if (!owes_heartbeat_) return;
      Fail("n" + ToString(hop.to) + " hears n" + ToString(hop.from) +
           " again, but does not tell it so");
    });
  }

  std::map<NodeId, Node> nodes_;
  std::set<std::string> large_;  // the objects that have had a large value
  // True while the current event still has to answer a heartbeat.
  bool owes_heartbeat_ = false;
  // The read queries that the current event still has to answer, as (sender, round, object).
  std::set<std::tuple<NodeId, uint64_t, std::string>> due_;
};
STORE_ORACLE(PromptAnswers, "answers are prompt",
             "A replica that can answer a message at once does not wait for a timer.");

}  // namespace
}  // namespace paxosstore::sim
