// Oracle "nodes follow the members" (core/forward/replica_lifecycle.h). The other nodes correct a
// node that has an old route, and no client reads a former replica, so no answer shows these rules.
//
// 1. Soon after a change, every node has stored the new members in its file `route`.
// 2. A node starts with the members that it has stored.
// 3. Soon after the state transfer, a node that has given the shard away has deleted its log.
#include <algorithm>

#include "core/forward/shard_directory.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/fault_free.h"

namespace paxosstore::sim {
namespace {

class RouteRules final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnMembers(NodeId, ShardId, const Configuration&) override { changed_at_ = Now(); }
  void OnTakenOver(ObservedReplica&, ConfigurationId) override { changed_at_ = Now(); }

  void OnServing(ObservedReplica& self) override {
    if (!self.DiskIsSound()) return;
    for (const Configuration& one : self.book().configurations()) {
      if (one.changed() && HasStored(self, one) && self.process().standing().members.id < one.id)
        Fail(self, "has started without its stored " + ToString(one));
    }
  }

  void OnTick(ObservedReplica& self) override {
    const Configuration& newest = cluster().NewestOf(self.shard_id());
    const Instant since = Now() - cluster().options().shard->heartbeat_every * 2;
    const bool was_behind = std::exchange(is_behind_[self], false);
    if (!newest.changed() || newest.WasRemoved(self.node()) || changed_at_ > since) return;
    Exemption exemption = cluster().majority_undamaged() ? nullptr : kMajorityDamaged;
    if (!IsFaultFreeSince(cluster(), since)) exemption = kRecentFault;
    if (!self.KeepsWrites()) exemption = "the file may be damaged";
    if (!Judges(tally(), exemption)) return;
    const char* const problem = !HasStored(self, newest) ? "has not stored "
                                : KeepsLog(self, newest) ? "keeps its former replica in "
                                                         : nullptr;
    // One tick may meet a node that is just creating the files of a new replica.
    is_behind_[self] = problem != nullptr;
    if (was_behind && problem != nullptr) Fail(self, problem + ToString(newest));
  }

 private:
  static bool HasStored(const ObservedReplica& self, const Configuration& members) {
    const std::string file(ShardDirectory::kFile);
    const auto bytes =
        self.disk().DurableContents(file, 0, self.disk().DurableSize(file).value_or(0));
    return bytes.ok() && bytes->ends_with(Encode(members));
  }

  static bool KeepsLog(const ObservedReplica& self, const Configuration& members) {
    const auto may_need_it = [&](const Member& member) {
      return member.id == self.node() || self.book().Of(member.id).taken_over < members.id;
    };
    if (std::ranges::any_of(members.members, may_need_it)) return false;
    if (self.holds()) return self.generations().blank == 0;
    return std::ranges::any_of(self.disk().DurableNames(), [](const std::string& name) {
      return storage::ParseSlotName(name).has_value();
    });
  }

  Instant changed_at_;
  PerReplica<bool> is_behind_;
};
STORE_ORACLE(RouteRules, "nodes follow the members",
             "Every node stores the newest members of a shard, starts with them, and deletes a "
             "replica that it has given away.");

}  // namespace
}  // namespace paxosstore::sim
