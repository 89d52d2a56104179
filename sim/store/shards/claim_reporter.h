// The part of a ReplicaHost that serves the oracles of sim/store/oracles/claims.h. It forwards the
// claims of the replica, and answers the oracles' questions about the disk.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_CLAIM_REPORTER_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_CLAIM_REPORTER_H_

#include <paxsim/sim_disk.h>

#include <optional>
#include <string_view>

#include "sim/store/library.h"
#include "sim/store/oracles/claims.h"
#include "sim/store/shards/replica.h"

namespace paxosstore::sim {

class ClaimReporter : public ReplicaEvents, public ReplicaFacts {
 protected:
  // Creates a reporter that forwards the events of the replica on `node` to the oracles `claims`.
  // Both pointers must outlive it. `disk` need not have been constructed yet.
  ClaimReporter(Claims* claims, NodeId node, const DiskModel* disk)
      : claims_(claims), claimant_(node), claimed_disk_(disk) {
    claims->Attach(node, this);
  }

  Claims& claims() { return *claims_; }

 private:
  void OnBallot(std::string_view object, EntryId entry, Ballot ballot,
                const Value* previous) override {
    claims_->OnBallot(claimant_, object, entry, ballot, previous);
  }
  void OnReadBegun(std::string_view object, uint64_t round) override {
    claims_->OnReadBegun(claimant_, object, round);
  }
  void OnReadEnded(std::string_view object, EntryId version) override {
    claims_->OnReadEnded(claimant_, object, version);
  }
  void OnGenerations(const Generations& generations) override {
    claims_->OnGenerations(claimant_, generations);
  }
  void OnChangeProposed(const Configuration& next) override {
    claims_->OnChangeProposed(claimant_, next);
  }
  void OnLeftoverRemoved(std::string_view object) override {
    claims_->OnLeftoverRemoved(claimant_, object);
  }
  void OnLossAccepted() override { claims_->Exempt(); }

  std::optional<Generations> StoredGenerations() const override;
  bool DiskIsSound() const override;
  bool DiskHasLied() const override;

  Claims* const claims_;
  const NodeId claimant_;
  const DiskModel* const claimed_disk_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_CLAIM_REPORTER_H_
