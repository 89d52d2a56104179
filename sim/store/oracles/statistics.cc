// Oracle "replicas report the truth". INFO, the metrics and `paxosctl health` rest on the
// statistics of the replicas, and their peers on their heartbeats. This oracle compares both with
// the messages that a replica has received and with its disk.
#include <algorithm>
#include <array>

#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/fault_free.h"

namespace paxosstore::sim {
namespace {

constexpr Exemption kHarmedDisk = "the disk has lost data or returned errors";

bool IsRunningMember(const ObservedReplica& self) {
  return self.shard() != nullptr && self.shard()->is_member() && !self.HasSeenDiskError();
}

// OwnStatistics checks what a replica reports about itself.
class OwnStatistics final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnOpened(ObservedReplica& self) override { seen_[self] = {}; }

  void OnState(NodeId node, const ObjectTrack& object, EntryId,
               const AcceptorState& state) override {
    Seen& seen = seen_[cluster().replica(node, object)];
    ++seen.votes;
    if (state.value != nullptr && state.accepted == state.promised)
      seen.unsynced_bytes += StringBytes(*state.value);
  }

  void OnDurable(NodeId node, const ObjectTrack& object, const EntryRecord&) override {
    Seen& seen = seen_[cluster().replica(node, object)];
    seen.unsynced_bytes = 0;
    seen.unsynced_since.reset();
  }

  void OnChosen(NodeId node, const ObjectTrack& object, EntryId entry, const Value&) override {
    const Message* const cause = cluster().delivered();
    const auto* reply = cause == nullptr ? nullptr : std::get_if<ReadReply>(&cause->body);
    if (reply != nullptr && reply->object == object.name && reply->newer.has_value() &&
        reply->newer->entry == entry)
      ++seen_[cluster().replica(node, object)].catch_ups;
  }

  void OnBallot(ObservedReplica& self, ObjectClaims&, EntryId, Ballot ballot,
                const Value*) override {
    if (ballot.IsOrdinary()) ++seen_[self].prepares;
  }

  void OnDeliver(const Hop& hop, const Message& message) override {
    const ObservedReplica& self = cluster().replica(hop.to, hop.shard);
    // In the newer data formats a digest lists only some objects, and so proves nothing.
    if (std::holds_alternative<RangeReply>(message.body) ||
        (std::holds_alternative<VersionDigestReply>(message.body) && self.shard() != nullptr &&
         self.entries().data_format() < kDataFormatOfRangeCopies))
      seen_[self].has_compared = true;
  }

  void OnTick(ObservedReplica& self) override {
    if (self.shard() == nullptr) return;
    const ShardStats stats = self.shard()->stats();
    const Configuration& members = self.shard()->configuration();
    if ((stats.shards_held > 0) != (members.Find(self.node()) != nullptr))
      Fail(self, "misreports whether it holds its shard");
    if (!IsRunningMember(self)) return;
    tally().Judged();
    const Generations& own = self.claims().generations;
    if (stats.shards_restoring == 0 && (!own.knows_all || self.entries().counts().recovering > 0))
      Fail(self, "lacks votes, but does not report that it is restoring");
    if (stats.shards_incomplete == 0 && members.members.size() > 1 &&
        (!own.knows_all || !self.shard()->has_taken_over() || !seen_[self].has_compared))
      Fail(self, "may lack objects, but reports itself as complete");
    if (!of_disk_.JudgedUnless(!self.IsUnharmed(), kHarmedDisk)) return;
    CheckCounters(self, stats);
    CheckBacklog(self, stats);
    if (stats.shards_restoring > 0 && !own.configuration.changed() && HasAllVotes(self) &&
        stats.objects_behind == 0 && !cluster().health().HealthyFrom(self.node()).has_value())
      Fail(self, "has lost nothing, but reports that it is restoring");
    CheckKeys(self);
  }

 private:
  // What a replica has done since its store was opened.
  struct Seen {
    uint64_t votes = 0, catch_ups = 0, prepares = 0;
    // The size of the values that it has accepted since a record last became durable, and the first
    // tick that found such values.
    uint64_t unsynced_bytes = 0;
    std::optional<Instant> unsynced_since;
    bool has_compared = false;
  };

  void CheckCounters(ObservedReplica& self, const ShardStats& stats) {
    const Seen& seen = seen_[self];
    if (stats.catch_ups < seen.catch_ups) Fail(self, "has not counted each catch-up");
    // A trial round that takes up a write also counts as a prepare.
    if (stats.prepares > seen.prepares || stats.trial_rounds > seen.prepares)
      Fail(self, "counts more prepares or trial rounds than it has begun");
    if (stats.bundled_items > stats.bundles * cluster().options().shard->bundle_items_max)
      Fail(self, "sends wider bundles than its settings allow");
  }

  void CheckBacklog(ObservedReplica& self, const ShardStats& stats) {
    Seen& seen = seen_[self];
    if (stats.backlog_bytes < seen.unsynced_bytes)
      Fail(self, "reports a smaller backlog than the values that wait for its disk");
    if (stats.backlog_bytes == 0 && self.shard()->metrics().sync.count() < seen.votes)
      Fail(self, "has not measured the sync of each vote");
    const ShardOptions& settings = *cluster().options().shard;
    if (stats.shards_stalled > 0 && !HasSmallBacklog(settings) &&
        settings.request_timeout >= Seconds(1) &&
        !cluster().health().HealthyFrom(self.node()).has_value())
      Fail(self, "reports a stalled disk, but has had no fault");
    if (seen.unsynced_bytes == 0 || self.disk().stalled_until() <= Now()) return;
    // The replica's clock may run at half the true rate.
    seen.unsynced_since = seen.unsynced_since.value_or(Now());
    if (stats.shards_stalled == 0 && Now() - *seen.unsynced_since > settings.request_timeout * 2)
      Fail(self, "does not report its stalled disk");
  }

  void CheckKeys(ObservedReplica& self) {
    uint64_t keys = 0;
    for (const ObjectTrack& object : self.book().ledger().objects()) {
      const EntryId known(object.nodes[IndexOf(self.node())].known_chosen);
      if (object.members.shard == self.shard_id() && known != EntryId() &&
          self.entries().SummaryOf(object.name).has_value())
        keys += object.At(known).live_keys.value_or(0);
    }
    if (self.shard()->live_keys() == keys) return;
    Fail(self, "counts " + std::to_string(self.shard()->live_keys()) +
                   " keys, but the entries that it has learnt have " + std::to_string(keys));
  }

  Tally& of_disk_ = tally("disk");
  PerReplica<Seen> seen_;
};
STORE_ORACLE(OwnStatistics, "replicas report the truth",
             "The statistics and heartbeats of a replica agree with its disk and with the messages "
             "that it has received.");

// PeerStatistics checks what a replica reports about its peers: whether it hears them, how many can
// vote, and how long their logs are. Only those lengths expose a stale data directory.
class PeerStatistics final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  // A replica presumes at first that its peers are healthy.
  void OnOpened(ObservedReplica& self) override { peers_[self].fill({Now()}); }
  void OnMembers(NodeId node, ShardId shard, const Configuration&) override {
    OnOpened(cluster().replica(node, shard));
  }

  void OnDeliver(const Hop& hop, const Message& message) override {
    const ObservedReplica& self = cluster().replica(hop.to, hop.shard);
    Peer& peer = peers_[self][IndexOf(hop.from)];
    peer.message_at = Now();
    const auto* beat = std::get_if<Heartbeat>(&message.body);
    if (beat == nullptr || !IsRunningMember(self) ||
        message.configuration != self.shard()->configuration().id)
      return;
    const Generations& known = self.claims().generations;
    peer.beat_at = Now();
    peer.may_vote = beat->hears && beat->votes && message.generation >= known.Of(hop.from);
    peer.votes = peer.may_vote && message.generation == known.Of(hop.from);
    if (known.blank == 0 && message.generation == Generation()) peer.log_upto = beat->log_upto;
  }

  void OnSend(const Hop& hop, const Message& message) override {
    const auto* beat = std::get_if<Heartbeat>(&message.body);
    if (beat == nullptr) return;
    const ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    if (!IsRunningMember(self)) return;
    tally().Judged();
    const Peer& peer = peers_[self][IndexOf(hop.to)];
    if (beat->hears ? !MayHear(peer) : Hears(peer))
      FailSend(hop, "misreports whether it hears its peer", message);
    if (lengths_.ExemptIf(self.claims().generations.configuration.changed(), kMembersChanged) ||
        !lengths_.JudgedUnless(!self.IsUnharmed(), kHarmedDisk))
      return;
    // A replica answers a heartbeat before it notes the length in it.
    if (cluster().RepliedTo(hop) == nullptr && beat->known == Generation() &&
        beat->known_upto < peer.log_upto)
      FailSend(hop, "has forgotten the length of its peer's log", message);
    if (HasAllVotes(self) && beat->log_upto != self.entries().durable_upto())
      FailSend(hop, "misreports the length of its log", message);
  }

  void OnTick(ObservedReplica& self) override {
    if (!IsRunningMember(self)) return;
    uint32_t least = UINT32_MAX, most = UINT32_MAX;
    for (const SlotGroup& group : self.shard()->configuration().AllGroups()) {
      if (!group.Has(self.node())) continue;
      uint32_t certain = self.claims().generations.knows_all ? 1 : 0, possible = certain;
      for (const NodeId node : group.nodes) {
        if (node == self.node()) continue;
        Peer& peer = peers_[self][IndexOf(node)];
        certain += peer.votes && Hears(peer) ? 1 : 0;
        possible += peer.may_vote && MayHear(peer) ? 1 : 0;
        CheckStoredLength(self, node, peer);
      }
      least = std::min(least, certain);
      most = std::min(most, possible);
    }
    const uint32_t voters = self.shard()->stats().voters;
    if (voters >= least && voters <= most) return;
    Fail(self, "counts " + std::to_string(voters) + " voters, but its messages show " +
                   std::to_string(least) + " to " + std::to_string(most));
  }

 private:
  struct Peer {
    Instant message_at;
    std::optional<Instant> beat_at = {};
    bool may_vote = true, votes = false;
    uint64_t log_upto = 0;
    // The value that `log_upto` had at `sampled_at`.
    uint64_t sampled_upto = 0;
    Instant sampled_at = {};
  };

  // A clock that drifts may run at half or twice the true rate.
  int64_t DriftFactor() const { return cluster().clocks_were_wrong() ? 2 : 1; }
  bool MayHear(const Peer& peer) const {
    return Now() - peer.message_at <= silence_ * DriftFactor();
  }
  bool Hears(const Peer& peer) const {
    return peer.beat_at.has_value() && Now() - *peer.beat_at < silence_ / DriftFactor();
  }

  void CheckStoredLength(const ObservedReplica& self, NodeId node, Peer& peer) {
    if (Now() - peer.sampled_at < settings_.heartbeat_every * 3) return;
    const uint64_t heard = std::exchange(peer.sampled_upto, peer.log_upto);
    const Instant since = std::exchange(peer.sampled_at, Now());
    const Generations& stored = self.claims().generations;
    if (stored.configuration.changed() || stored.Of(node) != Generation() || !self.IsUnharmed() ||
        !stored.announced || cluster().health().Among({self.node()}, since) != NodeFault::kNone)
      return;
    if (stored.LogOf(node) + THRESHOLD(kUnsavedLogLength, uint64_t{100}).value() < heard)
      Fail(self, "has not stored the length of the log of n" + ToString(node));
  }

  Tally& lengths_ = tally("log lengths");
  const ShardOptions& settings_ = *cluster().options().shard;
  const Duration silence_ = settings_.heartbeat_every * settings_.silent_heartbeats_max;
  PerReplica<std::array<Peer, kNodesMax>> peers_;
};
STORE_ORACLE_PART(PeerStatistics, "replicas report the truth");

}  // namespace
}  // namespace paxosstore::sim
