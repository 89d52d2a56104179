// Oracle "entries spread by themselves": between healthy replicas, the protocol alone brings each
// entry to an end everywhere. Anti-entropy would do that too, but a round of it takes hours in a
// large store. In small simulated stores it hides a violation, unless the run has slow repair
// (HasSlowRepair in sim/store/run/background_times.h).
//
// 1. Every replica learns a chosen entry.
// 2. A replica that has accepted a value learns the outcome, even if the proposer has failed.
#include <algorithm>
#include <map>

#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class EntriesSpread final : public Oracle {
 public:
  using Oracle::Oracle;

  void OnState(NodeId node, const ObjectTrack& object, EntryId entry,
               const AcceptorState& state) override {
    if (state.value != nullptr)
      Expect(node, object, entry).has_accepted |= state.accepted == state.promised;
  }

  void OnFirstLearnt(const ObjectTrack& object, EntryId entry, const Value&) override {
    for (const NodeId node : cluster().all_nodes()) {
      if (object.members.IsHeldBy(node)) Expect(node, object, entry).is_chosen = true;
    }
  }

  void OnMembers(NodeId, ShardId shard, const Configuration& members) override {
    if (members.changed()) changed_at_[shard] = Now();
  }

  void OnDeliver(const Hop& hop, const Message&) override {
    if (!HasSmallBacklog(*cluster().options().shard)) return;
    cluster().AfterEvent([this, &self = cluster().replica(hop.to, hop.shard)] {
      if (self.shard() != nullptr &&
          self.shard()->backlog_bytes() > cluster().options().shard->backlog_bytes_max)
        full_at_[self] = Now();
    });
  }

  void OnTick(ObservedReplica& self) override {
    std::erase_if(newest_[self], [&](const auto& one) {
      const auto& [object, expected] = one;
      if (Now() - expected.since <= bound_) return false;
      if (Judges(tally(), FindExemption(self, object, expected))) Check(self, object, expected);
      return true;
    });
  }

 private:
  // The newest entry of an object whose outcome a replica has to learn.
  struct Expected {
    EntryId entry;
    Instant since;
    bool has_accepted = false;
    bool is_chosen = false;
  };

  Expected& Expect(NodeId node, const ObjectTrack& object, EntryId entry) {
    Expected& expected = newest_[cluster().replica(node, object)][object.name];
    if (expected.entry != entry) expected = {entry, {}};
    expected.since = Now();
    return expected;
  }

  Exemption FindExemption(const ObservedReplica& self, const std::string& object,
                          const Expected& expected) {
    if (cluster().bounds().timing.loses_messages) return kLossyLinks;
    const Instant from = expected.since - cluster().bounds().healthy_for;
    const auto changed = changed_at_.find(self.shard_id());
    const std::vector<NodeId> holders = cluster().HoldersOf(object);
    if ((changed != changed_at_.end() && changed->second >= from) ||
        std::ranges::count(holders, self.node()) == 0) {
      return kMembersChanged;
    }
    const auto is_healthy = [&](NodeId node) {
      return cluster().health().HealthyFrom(node).value_or(from) <= from &&
             HasAllVotes(cluster().replica(node, self.shard_id()));
    };
    if (!is_healthy(self.node())) return kRecentFault;
    const auto healthy = static_cast<size_t>(std::ranges::count_if(holders, is_healthy));
    if (expected.has_accepted) return healthy * 2 > holders.size() ? nullptr : kNoHealthyMajority;
    if (!expected.is_chosen) return "the replica has promised a higher ballot";
    // The replica depends on one commit notice, which nobody repeats.
    if (healthy < holders.size()) return kRecentFault;
    if (from < Instant()) return kClusterStarts;
    const auto was_full = [&](NodeId node) {
      return full_at_[cluster().replica(node, self.shard_id())] > from;
    };
    if (std::ranges::any_of(holders, was_full)) return "a full backlog may drop the entry";
    return MadeRareChoice(cluster(), from, {RareChoice::kNoticeIgnored}) ? kRareChoiceMade
                                                                         : nullptr;
  }

  void Check(const ObservedReplica& self, const std::string& object, const Expected& expected) {
    const DiskModel::QuietReads quiet(&self.disk());
    const LogState log = self.process().Inspect(object);
    if (log.chosen >= expected.entry) return;
    Fail(self, std::string(expected.is_chosen ? "has not learnt the chosen" : "has not settled") +
                   " entry " + ToString(expected.entry) + " of " + object + " for " +
                   ToString(Now() - expected.since) + ", although it is healthy");
  }

  const Duration bound_ = SpreadBoundOf(cluster().options());
  PerReplica<std::map<std::string, Expected>> newest_;
  PerReplica<Instant> full_at_;            // when a message last met a full backlog
  std::map<ShardId, Instant> changed_at_;  // when a replica last began to use new members
};
STORE_ORACLE(EntriesSpread, "entries spread by themselves",
             "Without the help of anti-entropy, a healthy replica learns each chosen entry, and "
             "settles each value that it has accepted.");

}  // namespace
}  // namespace paxosstore::sim
