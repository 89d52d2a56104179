// Oracle "a full disk ends nobody": a store with a full disk waits for space, also at its start.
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
             "A store that cannot write because its disk is full waits until there is free space.");

}  // namespace
}  // namespace paxosstore::sim
