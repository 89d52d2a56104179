// Oracle "repair keeps its pace": background repair covers everything, and is no faster than the
// settings allow.
//
// 1. Each step of anti-entropy reaches another member of every group of the replica.
// 2. While a replica fetches all objects at `inventory_rate`, anti-entropy does not speed up and
//    overtake that fetch.
// 3. A state transfer fetches objects no faster than `inventory_rate`.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class RepairPaceRules final : public Oracle {
 public:
  using Oracle::Oracle;

  void OnStart(NodeId node) override {
    for (const ShardId shard : cluster().shards()) replicas_.erase({node, shard});
  }

  void OnOpened(ObservedReplica& self) override {
    replicas_[{self.node(), self.shard_id()}].opened_at = Now();
  }

  void OnMembers(NodeId node, ShardId shard, const Configuration&) override {
    replicas_[{node, shard}].members_since = Now();
  }

  void OnTakenOver(ObservedReplica& self, ConfigurationId) override {
    if (self.shard() == nullptr) return;
    tally("state transfer").Judged();
    const auto objects = static_cast<int64_t>(self.shard()->membership().objects_fetched);
    const Duration took = Now() - replicas_[{self.node(), self.shard_id()}].members_since;
    // The factor allows for a fast clock.
    if (took * 2 < Seconds(1) * objects / std::max(settings_.inventory_rate, 1u))
      Fail(self, "transfers " + std::to_string(objects) + " objects in only " + ToString(took));
  }

  void OnDeliver(const Hop& hop, const Message& message) override {
    const auto* beat = std::get_if<Heartbeat>(&message.body);
    if (beat == nullptr) return;
    auto& peers = replicas_[{hop.to, hop.shard}].peers;
    if (!cluster().IsCurrent(hop, message)) {
      peers.erase(hop.from);
      return;
    }
    Peer& peer = peers[hop.from];
    if (Now() - peer.heard_at > settings_.heartbeat_every * 5 / 4) peer.silence_ended_at = Now();
    peer.heard_at = Now();
    const bool helps = beat->hears && beat->votes;
    if (!helps || !peer.helps_since.has_value())
      peer.helps_since = helps ? std::optional(Now()) : std::nullopt;
  }

  void OnSend(const Hop& hop, const Message& message) override {
    if (const auto* query = std::get_if<RangeQuery>(&message.body); query && !query->confirms)
      return CheckSmallPage(hop, message, *query);
    const auto* digest = std::get_if<VersionDigest>(&message.body);
    if (digest == nullptr || digest->kind == VersionDigest::Kind::kExceptions) return;
    Replica& replica = replicas_[{hop.from, hop.shard}];
    if (std::exchange(replica.round, digest->round) != digest->round) {
      replica.told.clear();
      const bool is_current = message.configuration == cluster().ConfigurationOf(hop.shard);
      if (Judges(tally(), is_current ? nullptr : kMembersChanged))
        cluster().AfterEvent([this, hop] { CheckGroups(hop.from, hop.shard); });
      CheckNoHurry(hop, message, replica);
    }
    replica.told.insert(hop.to);
  }

 private:
  // What the last heartbeat of another member has said.
  struct Peer {
    Instant heard_at, silence_ended_at;
    // Since this time, all heartbeats of the member have said that it votes and receives this
    // replica's messages.
    std::optional<Instant> helps_since;
  };
  struct Replica {
    std::map<NodeId, Peer> peers;
    // The round number of the replica's last step of anti-entropy.
    uint64_t round = 0;
    std::set<NodeId> told;
    std::optional<Instant> last_step_at, step_before_at;
    Instant opened_at, members_since;
  };

  bool IsFresh(const Peer& peer) const {
    return peer.heard_at < Now() && Now() - peer.heard_at < settings_.heartbeat_every;
  }

  void CheckGroups(NodeId node, ShardId shard) {
    const std::set<NodeId>& told = replicas_[{node, shard}].told;
    for (const SlotGroup& group : cluster().NewestOf(shard).AllGroups()) {
      const auto is_member = [&](NodeId other) { return group.Has(other); };
      if (!group.Has(node) || std::ranges::any_of(told, is_member)) continue;
      Fail("n" + ToString(node) + " compares the objects of slot " +
           std::to_string(group.slots.first) + " with no other replica");
    }
  }

  // Checks rule 2. The step that follows a rejoin may come just before a regular step, so only
  // three steps in quick succession count as a violation.
  void CheckNoHurry(const Hop& hop, const Message& message, Replica& replica) {
    const std::optional<Instant> third_last =
        std::exchange(replica.step_before_at, std::exchange(replica.last_step_at, Now()));
    if (!third_last.has_value() || cluster().replica(hop.from, hop.shard).generations().knows_all)
      return;
    if (Judges(tally("inventory first"), FindReasonToHurry(hop, replica, *third_last)) &&
        Now() - *third_last < settings_.anti_entropy_every / 2) {
      FailSend(hop, "runs anti-entropy ahead of its own inventory", message);
    }
  }

  // Checks rule 2 for pages. Any earlier interval may have set the size of a page, so all members
  // must have been able to help since before the first one.
  void CheckSmallPage(const Hop& hop, const Message& message, const RangeQuery& query) {
    if (cluster().replica(hop.from, hop.shard).generations().knows_all) return;
    Replica& replica = replicas_[{hop.from, hop.shard}];
    const Instant since = replica.opened_at + settings_.anti_entropy_every / 2;
    Exemption exemption = FindReasonToHurry(hop, replica, since);
    for (const auto& [node, peer] : replica.peers) {
      if (peer.silence_ended_at > since) exemption = "a member has been silent";
    }
    if (MadeRareChoice(cluster(), replica.opened_at - Milliseconds(2),
                       {RareChoice::kAntiEntropyAtOnce}))
      exemption = kRareChoiceMade;
    if (Judges(tally("inventory first"), exemption) && query.limit > settings_.anti_entropy_objects)
      FailSend(hop, "asks for large pages ahead of its own inventory", message);
  }

  Exemption FindReasonToHurry(const Hop& hop, Replica& replica, Instant since) {
    const Configuration& members = cluster().NewestOf(hop.shard);
    if (members.changed()) return kMembersChanged;
    if (MadeRareChoice(cluster(), since - Milliseconds(2), {RareChoice::kAntiEntropyAtOnce}))
      return kRareChoiceMade;
    for (const NodeId node : members.Nodes()) {
      if (node == hop.from) continue;
      const Peer& peer = replica.peers[node];
      if (!IsFresh(peer) || peer.helps_since.value_or(Now()) > since)
        return "a member may be unable to list its objects";
    }
    return nullptr;
  }

  const ShardOptions& settings_ = *cluster().options().shard;
  std::map<std::pair<NodeId, ShardId>, Replica> replicas_;
};
STORE_ORACLE(RepairPaceRules, "repair keeps its pace",
             "Background repair covers all groups and obeys its rate limits.");

}  // namespace
}  // namespace paxosstore::sim
