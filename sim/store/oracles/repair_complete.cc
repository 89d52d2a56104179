// Oracle "repair is complete". It checks what a replica claims after it has lost data.
//
// - A replica has rejoined only when its neighbours and the keepers of the configuration have
//   durably fenced its earlier generations. It then knows the fences that they have sent it, and
//   uses a configuration that is no older than any that it knew before the loss. A disk that
//   another one has replaced does not rejoin with its votes.
// - It knows all objects only when, in each of its groups, a quorum without itself has listed them.
//   kept_votes.cc checks the objects themselves.
// - It does not report that its data is complete while it asks others for elements.
// - Its statistics name the recovering objects that anti-entropy has passed, and the nodes
//   whose answers it needs to rejoin.
// - It deletes no damaged file while it still lacks votes or elements that it lacked at its start.
#include <algorithm>
#include <map>
#include <set>

#include "core/cluster/members_object.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class CompleteRepair final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnOpened(ObservedReplica& self) override {
    const Generations& stored = self.claims().generations;
    confirmations_[self].clear();
    replaced_[self] =
        stored.knows_all && std::max(stored.own, stored.Of(self.node())) < last_rejoined_[self];
  }

  void OnSend(const Hop& hop, const Message& message) override {
    if (const auto* reply = std::get_if<RejoinReply>(&message.body)) NoteConfirmation(hop, *reply);
    const auto* const query = std::get_if<ElementsQuery>(&message.body);
    if (query == nullptr) return;
    const ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    if (self.ReportsMissingData()) return;
    Fail(self, "reports that it lacks nothing, but asks for the elements of " + query->object);
  }

  void OnRejoined(ObservedReplica& self, const Generations& now) override {
    tally().Judged();
    last_rejoined_[self] = now.own;
    if (replaced_[self]) Fail(self, "rejoins with the votes of a disk that has been replaced");
    const Configuration& configuration = self.book().ConfigurationOf(self.node());
    const std::vector<NodeId> keepers =
        configuration.HoldersOf(MembersObjectOf(self.book().placement(), self.book().shard()));
    // If another keeper has lost data too, the rest may never have learnt the newer configuration.
    const auto remembers = [&](NodeId keeper) {
      return keeper == self.node() || cluster().replica(keeper, self.shard_id()).DiskIsSound();
    };
    if (tally("newest configuration")
            .JudgedUnless(!std::ranges::all_of(keepers, remembers),
                          "another keeper may have lost data") &&
        configuration.id < self.claims().newest_known) {
      Fail(self, "rejoins in configuration " + ToString(configuration.id) + ", but has known " +
                     ToString(self.claims().newest_known));
    }
    std::set<NodeId> others(keepers.begin(), keepers.end());
    for (const SlotGroup& group : configuration.AllGroups()) {
      if (group.Has(self.node())) others.insert(group.nodes.begin(), group.nodes.end());
    }
    others.erase(self.node());
    for (const NodeId other : others) CheckConfirmedBy(other, self, now);
  }

  void OnKnowsAll(ObservedReplica& self) override {
    tally().Judged();
    const NodeClaims& claims = self.claims();
    for (const MembersTrack& members : self.book().HistoriesUpTo(claims.counts_by)) {
      if (!IsHolder(members, claims.counts_by, self.node())) continue;
      if (claims.listed.HaveQuorum(members, claims.counts_by)) continue;
      Fail(self, "claims to know all objects, but no quorum has listed them");
    }
  }

 private:
  // Maps a node to its generation (count of data losses) and the length of its log in that
  // generation. Replicas use the pair to reject the node if it returns with an older disk.
  using Fences = std::map<NodeId, std::pair<Generation, uint64_t>>;
  // The rejoin replies sent to one node, by sender and confirmed generation. If a sender has
  // replied several times, the value is the minimum of their Fences, because any one reply may be
  // the one that arrives.
  using Confirmations = std::map<std::pair<NodeId, Generation>, Fences>;

  void NoteConfirmation(const Hop& hop, const RejoinReply& reply) {
    if (reply.outdated || reply.refused || reply.known == Generation()) return;
    const std::optional<Generations> stored =
        cluster().replica(hop.from, hop.shard).StoredGenerations();
    if (stored.has_value() && stored->Of(hop.to) < reply.known) return;
    Fences told;
    for (const auto& [node, generation, log_upto] : reply.others)
      told[node] = {generation, log_upto};
    Fences& common = confirmations_[cluster().replica(hop.to, hop.shard)]
                         .try_emplace({hop.from, reply.known}, told)
                         .first->second;
    for (auto& [node, fence] : common) fence = std::min(fence, told[node]);
  }

  void CheckConfirmedBy(NodeId other, ObservedReplica& self, const Generations& now) {
    const auto fail = [&](const std::string& why) {
      Fail(self, "rejoins as generation " + ToString(now.own) + ", but node " + ToString(other) +
                     " " + why);
    };
    const Confirmations& confirmations = confirmations_[self];
    const auto confirmation = confirmations.find({other, now.own});
    if (confirmation == confirmations.end()) return fail("has not durably confirmed that");
    for (const auto& [fenced, fence] : confirmation->second) {
      const bool is_member = self.book().ConfigurationOf(self.node()).Find(fenced) != nullptr;
      if (is_member && std::pair(now.Of(fenced), now.LogOf(fenced)) < fence)
        fail("has reported a newer generation of node " + ToString(fenced) + " than it remembers");
    }
  }

  // The rejoin replies that were sent to each replica since its store was last opened.
  PerReplica<Confirmations> confirmations_;
  PerReplica<Generation> last_rejoined_;
  // Whether a replica has restarted on an old disk that looks intact, although it had already
  // rejoined with a newer disk.
  PerReplica<bool> replaced_;
};
STORE_ORACLE(CompleteRepair, "repair is complete",
             "A replica that has lost data claims to be back only when the others have fenced its "
             "past and a quorum has listed its objects.");

// Checks the names of objects and nodes in the statistics of a replica that has lost data.
class NamedRecoveries final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kThisBuild;
  using Oracle::Oracle;

  void OnOpened(ObservedReplica& self) override { steps_[self] = {}; }

  void OnSend(const Hop& hop, const Message& message) override {
    if (const auto* query = std::get_if<RejoinQuery>(&message.body)) CheckAwaited(hop, *query);
    const auto* const digest = std::get_if<VersionDigest>(&message.body);
    if (digest == nullptr || digest->kind == VersionDigest::Kind::kExceptions) return;
    const ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    Step& step = steps_[self];
    if (self.shard() == nullptr || step.round == digest->round) return;
    const Step before = std::exchange(step, {digest->round, {}});
    if (self.entries().counts().recovering == 0) return;
    // The statistics have room for the first names only.
    self.entries().Visit("", ShardStats::kNamesMax / 2, [&](const EntryStore::Summary& one) {
      if (one.recovering) step.recovering.emplace(one.object);
    });
    for (const std::string& name : step.recovering) {
      const bool is_passed = name > digest->after && (digest->upto.empty() || name <= digest->upto);
      if (is_passed && before.recovering.contains(name) &&
          self.shard()->configuration().Holds(self.node(), name) &&
          std::ranges::count(self.process().stats().recovering, name) == 0)
        Fail(self, "does not report that " + name + " is recovering");
    }
  }

 private:
  // The objects that were recovering at the end of a step of anti-entropy.
  struct Step {
    uint64_t round = 0;
    std::set<std::string> recovering;
  };

  void CheckAwaited(const Hop& hop, const RejoinQuery& query) {
    const ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    if (std::exchange(rejoin_rounds_[self], query.round) != query.round &&
        self.shard() != nullptr && std::ranges::count(self.process().stats().awaited, hop.to) == 0)
      Fail(self, "does not report that it waits for node " + ToString(hop.to));
  }

  PerReplica<Step> steps_;
  PerReplica<uint64_t> rejoin_rounds_;
};
STORE_ORACLE_PART(NamedRecoveries, "repair is complete");

// A replica empties its quarantine in a step of anti-entropy, so this oracle checks at each digest.
class KeptQuarantine final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnOpened(ObservedReplica& self) override {
    Losses& losses = losses_[self] = {DamagedFilesOf(self), {}};
    if (self.shard() == nullptr || self.IsUnharmed()) return;
    self.entries().Visit("", SIZE_MAX, [&](const EntryStore::Summary& one) {
      if (IsMissing(self, one, one.chosen)) losses.objects.emplace(one.object, one.chosen);
    });
  }

  void OnSend(const Hop& hop, const Message& message) override {
    if (!std::holds_alternative<VersionDigest>(message.body)) return;
    const ObservedReplica& self = cluster().replica(hop.from, hop.shard);
    Losses& losses = losses_[self];
    if (self.shard() == nullptr) return;
    std::erase_if(losses.objects, [&](const auto& lost) {
      const auto now = self.entries().SummaryOf(lost.first);
      return !now.has_value() || !IsMissing(self, *now, lost.second);
    });
    if (losses.objects.empty()) return;
    const std::set<std::string> before = std::exchange(losses.files, DamagedFilesOf(self));
    if (!std::ranges::includes(losses.files, before))
      Fail(self, "deletes a damaged file before it has restored " + losses.objects.begin()->first);
  }

 private:
  struct Losses {
    std::set<std::string> files;
    // The objects that have been incomplete since the start, with their versions at that time.
    std::map<std::string, EntryId> objects;
  };

  static std::set<std::string> DamagedFilesOf(const ObservedReplica& self) {
    std::set<std::string> files;
    for (const auto& [name, file] : self.disk().directory().cached()) {
      if (name.starts_with("damaged-")) files.insert(name);
    }
    return files;
  }

  // The log alone does not show the state of an object whose entry is pending, or that has none.
  static bool IsMissing(const ObservedReplica& self, const EntryStore::Summary& now,
                        EntryId version) {
    if (now.pending || version == EntryId() || now.chosen != version ||
        !self.shard()->configuration().Holds(self.node(), std::string(now.object)))
      return false;
    return now.recovering ||
           (now.elements != Value::Elements::kNone && self.engine().Applied(now.object) < version);
  }

  PerReplica<Losses> losses_;
};
STORE_ORACLE_PART(KeptQuarantine, "repair is complete");

}  // namespace
}  // namespace paxosstore::sim
