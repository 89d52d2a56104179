// Oracle "forwarding rules": how a node chooses the replica for a request that it does not serve
// itself (core/forward/forwarder.h).
//
// 1. A process handles no write that was addressed to an earlier process of its node.
// 2. After a refusal, a request goes to a node that holds its object now.
// 3. No request begins at a node that has announced its stop.
// 4. A write is retried early at another replica only if the first replica is completely silent.
// 5. A request that can be repeated does not spend half of its time on one replica, unless that
//    replica is working through a long queue.
// 6. Some seconds after the last fault, writes begin at the preferred replica again.
//
// A request that a replica delegates to an object's owner has no choice of replicas. Rules 2 to 6
// give way to this one:
//
// 7. A request is delegated only to a replica that has proposed a chosen entry of its object, or
//    that the sender has asked for the object's elements.
#include <algorithm>
#include <map>
#include <set>

#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/oracles/preferred_replica.h"

namespace paxosstore::sim {
namespace {

// A forwarding node waits at least this long for a replica that is alive before it sends the same
// write to another replica.
constexpr Duration kWriteTimeMin = Milliseconds(15);
// A forwarding node avoids a replica that has failed, but tries it again at least once in this
// time, even if the node's clock is slow.
constexpr Duration kTrialInterval = Milliseconds(1250);
// A node may avoid a healthy replica for this many intervals. Its first retry may only send a
// probe, and the answer to a later probe may be late.
constexpr uint32_t kIntervalsMax = 3;
// Rules 4 and 5 apply only to requests of up to this size, because a larger one may wait for its
// link.
constexpr uint64_t kSmallRequestBytes = 16 << 10;
// A node with this many unanswered first attempts may take a late replica for overloaded.
constexpr size_t kLongQueue = 10;
constexpr Duration kLookForWaitsEvery = Milliseconds(50);

class ForwardingRules final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnStart(NodeId node) override { nodes_.erase(node); }

  void OnMembers(NodeId, ShardId, const Configuration&) override { members_changed_at_ = Now(); }

  void OnTakenOver(ObservedReplica&, ConfigurationId) override { members_changed_at_ = Now(); }

  void OnChosen(NodeId, const ObjectTrack& object, EntryId, const Value& value) override {
    proposers_[object.name].insert(value.id.proposer);
  }

  void OnSend(const Hop& hop, const Message& message) override {
    Node& node = nodes_[hop.from];
    if (Now() >= node.next_look) CheckWaits(hop.from, node);
    if (const auto* reply = std::get_if<ForwardReply>(&message.body); reply && reply->ticket) {
      node.sessions[hop.shard] = reply->ticket->session;
      owes_ticket_ = false;
    }
    if (const auto* copy = std::get_if<ElementsQuery>(&message.body))
      node.donors.emplace(copy->object, hop.to);
    const auto* query = std::get_if<ForwardQuery>(&message.body);
    if (query == nullptr || query->fetch.has_value() || query->request.forward_id == 0) return;
    if (query->request.delegated) {
      if (Judges(tally("delegations"),
                 cluster().options().guests != nullptr ? kOtherBuild : nullptr) &&
          !proposers_[query->request.object].contains(hop.to) &&
          !node.donors.contains({query->request.object, hop.to}))
        FailSend(hop, "delegates to a replica that has never owned the object", message);
      return;
    }
    const std::pair key(hop.shard, query->round / kAttemptsMax);
    tally().Judged();
    const bool may_repeat = !query->request.id.first;
    if (query->round % kAttemptsMax == 0) {
      CheckNotStopping(hop, message);
      if (MayWrite(query->request)) CheckPreferred(hop, query->request);
      if (may_repeat && BytesOf(query->request) <= kSmallRequestBytes)
        node.unanswered[key] = {hop.to, Now(), MayWrite(query->request), query->request.id,
                                query->request.object};
      return;
    }
    CheckHolder(hop, message, *query);
    if (const auto first = node.unanswered.extract(key); !first.empty() && first.mapped().writes)
      CheckWasSilent(hop, message, first.mapped());
  }

  void OnDeliver(const Hop& hop, const Message& message) override {
    if (const auto* reply = std::get_if<ForwardReply>(&message.body)) {
      Node& node = nodes_[hop.to];
      node.heard_at[{hop.shard, hop.from}] = Now();
      node.unanswered.erase({hop.shard, reply->round / kAttemptsMax});
    }
    const auto* query = std::get_if<ForwardQuery>(&message.body);
    if (query != nullptr && query->ticket.has_value()) CheckSession(hop, *query);
  }

 private:
  // The first attempt of a forwarded request. It is kept until the replica answers or the node
  // sends a second attempt.
  struct Attempt {
    NodeId to;
    Instant at;
    bool writes = false;
    RequestId id;
    std::string object;
  };
  // The period in which a node has sent no write to the preferred replica first.
  struct Avoidance {
    Instant since;
    Instant interval_from;
    uint32_t intervals = 0;
  };
  // The state that the oracle keeps for the current process of a node.
  struct Node {
    std::map<std::pair<ShardId, uint64_t>, Attempt> unanswered;  // by the number of the request
    std::map<std::pair<ShardId, NodeId>, Instant> heard_at;
    std::map<std::pair<ShardId, NodeId>, Avoidance> avoided;
    std::set<std::pair<std::string, NodeId>> donors;  // with the object that each was asked for
    // For each shard, the session id that the process has given its peers for forwarded writes.
    std::map<ShardId, uint64_t> sessions;
    std::optional<Instant> stopping_since;
    Instant next_look;
    Instant long_queue_at;  // when the node last had kLongQueue unanswered attempts
  };

  void CheckSession(const Hop& hop, const ForwardQuery& query) {
    const uint64_t session = query.ticket->session;
    if (session == 0 || session == nodes_[hop.to].sessions[hop.shard]) return;
    owes_ticket_ = true;
    cluster().AfterEvent([this, node = hop.to, id = query.request.id,
                          object = query.request.object] {
      if (!owes_ticket_) return;
      Fail("n" + ToString(node) +
           " handles a write that was sent to an earlier process: " + RequestInWords(id, object));
    });
  }

  void CheckHolder(const Hop& hop, const Message& message, const ForwardQuery& query) {
    const Message* const cause = cluster().delivered();
    const auto* reply = cause == nullptr ? nullptr : std::get_if<ForwardReply>(&cause->body);
    if (reply == nullptr || reply->result.outcome != Outcome::kRefused || reply->ticket ||
        reply->round + 1 != query.round) {
      return;
    }
    const Configuration members =
        cluster().replica(hop.from, hop.shard).process().standing().members;
    if (!members.Holds(hop.to, query.request.object))
      FailSend(hop, "knows that the object has moved, but asks", message);
  }

  void CheckNotStopping(const Hop& hop, const Message& message) {
    if (!cluster().replica(hop.to, hop.shard).stopping()) return;
    std::optional<Instant>& since = nodes_[hop.to].stopping_since;
    if (!since.has_value()) since = Now();
    // The rule needs a replica that has never failed. The sender may believe that all others are
    // still stopping, and then it has no better choice.
    const auto is_steady = [&](NodeId node) {
      return node != hop.from && !cluster().health().HealthyFrom(node).has_value();
    };
    const std::string& object = std::get<ForwardQuery>(message.body).request.object;
    if (Now() - *since > LongestRoundTrip(cluster().options()) &&
        IsFaultFreeSince(cluster(), *since) &&
        std::ranges::any_of(
            cluster().replica(hop.from, hop.shard).process().standing().members.HoldersOf(object),
            is_steady)) {
      FailSend(hop, "begins a request at a node that is stopping", message);
    }
  }

  // Checks rule 4 when a node repeats a write at a second replica. The node may do that early only
  // if it has received nothing from the first replica for a round trip, and for at least a
  // millisecond.
  void CheckWasSilent(const Hop& hop, const Message& message, const Attempt& first) {
    if (!Judges(tally("early retries"), DisturbanceSince(cluster(), first.at))) return;
    const WorldOptions& options = cluster().options();
    const Instant now = Now();
    if (now - first.at >= std::min(kWriteTimeMin, options.shard->request_timeout / 8)) return;
    const Duration silence_min = std::max(Milliseconds(1), options.link.latency.base * 2) * 3 / 4;
    const Instant heard_at = nodes_[hop.from].heard_at[{hop.shard, first.to}];
    if (heard_at == Instant() || now - heard_at >= silence_min) return;
    FailSend(hop,
             "has just received a message from n" + ToString(first.to) + ", but repeats a write",
             message);
  }

  void CheckWaits(NodeId id, Node& node) {
    node.next_look = Now() + kLookForWaitsEvery;
    if (node.unanswered.size() >= kLongQueue) node.long_queue_at = Now();
    std::erase_if(node.unanswered, [&](const auto& one) {
      const Attempt& attempt = one.second;
      const Duration waited = Now() - attempt.at;
      if (waited <= cluster().options().shard->request_timeout / 2) return false;
      const bool is_queued = node.long_queue_at > attempt.at &&
                             node.heard_at[{one.first.first, attempt.to}] > attempt.at;
      if (tally().ExemptIf(is_queued, "the replica is answering a long queue of requests"))
        return true;
      const NodeFault node_fault = cluster().health().Among({id}, attempt.at);
      if (node_fault == NodeFault::kNone || node_fault == NodeFault::kBadLinks) {
        Fail("n" + ToString(id) + " has waited for n" + ToString(attempt.to) + " for " +
             ToString(waited) +
             ", and has asked no other replica: " + RequestInWords(attempt.id, attempt.object));
      }
      return true;
    });
  }

  void CheckPreferred(const Hop& hop, const Request& request) {
    const Configuration& members = cluster().NewestOf(hop.shard);
    const NodeId preferred =
        ExpectedPreferredReplica(request.object, members, cluster().placement().shards());
    auto& avoided = nodes_[hop.from].avoided;
    if (hop.to == preferred && avoided.erase({hop.shard, preferred}) > 0)
      tally("preferred replica").Judged();
    // A node retries a failed replica only with a write that it could repeat elsewhere.
    if (hop.to == preferred || hop.from == preferred || request.id.first) return;
    const Instant now = Now();
    const Avoidance fresh{now, now};
    Avoidance& avoidance = avoided.try_emplace({hop.shard, preferred}, fresh).first->second;
    if (now - avoidance.interval_from < kTrialInterval) return;
    avoidance.interval_from = now;
    const Instant from = avoidance.since - cluster().options().shard->request_timeout;
    const bool is_changing = members.changed() && members_changed_at_ >= from;
    if (!Judges(tally("preferred replica"),
                is_changing ? kMembersChanged : DisturbanceSince(cluster(), from))) {
      avoidance = fresh;
    } else if (++avoidance.intervals == kIntervalsMax) {
      Fail("n" + ToString(hop.from) + " has avoided the preferred replica n" + ToString(preferred) +
           " for " + ToString(now - avoidance.since) + " without a fault");
    }
  }

  std::map<NodeId, Node> nodes_;
  std::map<std::string, std::set<NodeId>> proposers_;  // by object
  Instant members_changed_at_;
  // This is true while the receiver of a write for an earlier process has not rejected it.
  bool owes_ticket_ = false;
};
STORE_ORACLE(ForwardingRules, "forwarding rules",
             "A forwarded request goes to a replica that can serve it, and is sent to another "
             "replica in time if the first does not answer.");

}  // namespace
}  // namespace paxosstore::sim
