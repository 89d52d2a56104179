// Oracle "a full disk ends nobody": a store with a full disk waits for space, also at its start.
// It refuses writes that add data, because the remaining space is for votes and deletions.
#include <set>

#include "core/model/command_table.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class SurvivesFullDisk final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  // A case is a second in which a replica runs with a full disk.
  void OnTick(ObservedReplica& self) override {
    if (self.disk().armed().full) tally().Judged();
  }

  void OnStopped(ObservedReplica& self, const absl::Status& status, bool) override {
    // A lack of file descriptors has the same code as a lack of space.
    const std::string error(status.message());
    if (absl::IsResourceExhausted(status) && error.find("Too many open files") == error.npos)
      Fail(self.name() + ": " + error);
  }
};
STORE_ORACLE(SurvivesFullDisk, "a full disk ends nobody",
             "A store that cannot write because its disk is full refuses new data, and waits until "
             "there is free space.");

class FullDiskRefusesData final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnRequest(const ServedCall& call, const Request& request) override {
    const ObservedReplica& self = *call.replica;
    if (!self.disk().armed().full || request.commands[0].spec->name != "set") return;
    // A node that forwards the request needs no space for it.
    const Configuration& members = cluster().NewestOf(self.shard_id());
    if (!members.changed() && members.Holds(self.node(), call.object) &&
        self.process().stats().disk_full)
      tickets_.insert(call.ticket);
  }

  void OnResult(const ServedCall& call, const Result& result) override {
    if (tickets_.erase(call.ticket) > 0 && result.outcome == Outcome::kOk)
      Fail(*call.replica, "accepts a SET of " + call.object + " although it reports a full disk");
  }

 private:
  std::set<uint64_t> tickets_;
};
STORE_ORACLE_PART(FullDiskRefusesData, "a full disk ends nobody");

}  // namespace
}  // namespace paxosstore::sim
