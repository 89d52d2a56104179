// Oracle "repair keeps its pace": background repair covers everything, and is no faster or slower
// than the settings and the clients allow (core/peers/repair_pace.h).
//
// 1. Each step of anti-entropy reaches another member of every group of the replica.
// 2. While any member asks for a slowdown, no step is larger than a usual one.
// 3. A replica that has had no requests for some seconds asks for no slowdown.
// 4. While a replica fetches all objects at `inventory_rate`, anti-entropy does not speed up and
//    overtake that fetch.
// 5. A state transfer obeys `inventory_rate`, unless it has to catch up with new keys.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

// A slowdown never reduces a step of anti-entropy below this many objects.
constexpr size_t kSmallStepObjects = 32;
// A replica recomputes the slowdown from its clients' latencies at its first heartbeat after this
// time.
constexpr Duration kJudgeInterval = Seconds(1);

class RepairPaceRules final : public Oracle {
 public:
  using Oracle::Oracle;

  void OnStart(NodeId node) override {
    for (const ShardId shard : cluster().shards()) replicas_.erase({node, shard});
  }

  void OnMembers(NodeId node, ShardId shard, const Configuration&) override {
    replicas_[{node, shard}].members_since = Now();
  }

  void OnTakenOver(ObservedReplica& self, ConfigurationId) override {
    // A transfer sees new keys only from one page of its listing to the next.
    const bool has_pages = self.book().ledger().objects().size() > kSmallStepObjects ||
                           IS_LOWERED(kListedNames) || IS_LOWERED(kListedBytes) ||
                           IS_LOWERED(kListingLooks);
    if (self.shard() == nullptr ||
        !tally("state transfer").JudgedUnless(has_pages, "the transfer may chase new keys"))
      return;
    const auto objects = static_cast<int64_t>(self.shard()->membership().objects_taken);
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
    peer.heard_at = Now();
    peer.slowdown = beat->repair.slowdown;
    const bool helps = beat->hears && beat->votes;
    if (!helps || !peer.helps_since.has_value())
      peer.helps_since = helps ? std::optional(Now()) : std::nullopt;
  }

  void OnSend(const Hop& hop, const Message& message) override {
    if (const auto* beat = std::get_if<Heartbeat>(&message.body)) {
      if (beat->repair.slowdown > 1) CheckHasClients(hop, message);
    }
    const auto* digest = std::get_if<VersionDigest>(&message.body);
    if (digest == nullptr) return;
    Replica& replica = replicas_[{hop.from, hop.shard}];
    if (std::exchange(replica.round, digest->round) != digest->round) {
      replica.told.clear();
      const bool is_current = message.configuration == cluster().ConfigurationOf(hop.shard);
      if (Judges(tally(), is_current ? nullptr : kMembersChanged))
        cluster().AfterEvent([this, hop] { CheckGroups(hop.from, hop.shard); });
      CheckNoHurry(hop, message, replica);
    }
    replica.told.insert(hop.to);
    CheckSize(hop, message, digest->items.size(), replica);
  }

 private:
  // What the last heartbeat of another member has said.
  struct Peer {
    Instant heard_at;
    uint32_t slowdown = 1;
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
    uint64_t requests = 0;
    // The replica has finished no request since this time.
    Instant requests_since;
    Instant members_since;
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

  void CheckSize(const Hop& hop, const Message& message, size_t objects, const Replica& replica) {
    if (objects <= std::max<size_t>(settings_.anti_entropy_objects, kSmallStepObjects) + 1) return;
    for (const auto& [node, peer] : replica.peers) {
      if (peer.slowdown < 2 || !IsFresh(peer)) continue;
      FailSend(hop, "takes a large step, although n" + ToString(node) + " asks for a slowdown",
               message);
    }
  }

  void CheckHasClients(const Hop& hop, const Message& message) {
    Replica& replica = replicas_[{hop.from, hop.shard}];
    const ShardStats stats = cluster().replica(hop.from, hop.shard).process().stats();
    const uint64_t requests = stats.reads + stats.writes + stats.refused + stats.unknown;
    if (std::exchange(replica.requests, requests) != requests ||
        cluster().health().Among({hop.from}, replica.requests_since) != NodeFault::kNone) {
      replica.requests_since = Now();
    }
    // The slowdown ends only at the second recomputation, because the first one still sees the last
    // requests.
    const Duration bound = (kJudgeInterval + settings_.heartbeat_every) * 9 / 4;
    if (Now() - replica.requests_since > bound)
      FailSend(hop, "has no clients, but asks for a slowdown", message);
  }

  // Checks rule 4. The step that follows a rejoin may come just before a regular step, so only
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
STORE_ORACLE(
    RepairPaceRules, "repair keeps its pace",
    "Background repair covers all groups, obeys its rate limits, and slows down for clients.");

}  // namespace
}  // namespace paxosstore::sim
