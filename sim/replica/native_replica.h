// A replica that runs in this process, on the given implementations of core/runtime.
#ifndef PAXOSSTORE_SIM_REPLICA_NATIVE_REPLICA_H_
#define PAXOSSTORE_SIM_REPLICA_NATIVE_REPLICA_H_

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/forward/router.h"
#include "core/replica/group/placement.h"
#include "core/runtime/clock.h"
#include "core/runtime/disk.h"
#include "core/runtime/executor.h"
#include "core/runtime/network.h"
#include "core/runtime/random.h"
#include "sim/replica/replica.h"
#include "storage/stores.h"

namespace paxosstore::sim {

class StoreShadow;
struct CheckedStores;

// All pointers outlive the replica.
struct ReplicaSeam {
  NodeId self;
  ShardId shard;
  const Placement* placement;
  Clock* clock;
  Executor* executor;
  Disk* disk;
  Network* network;
  Random* random;
  std::map<NodeId, std::string> zones = {};  // of all nodes; empty: there are only the founders
  bool parts_move = false;                   // WorldOptions::parts
  StoreShadow* shadow = nullptr;             // checks the stores; may be null
};

// Makes replicas that do not run in this process.
class ReplicaMaker {
 public:
  virtual ~ReplicaMaker() = default;
  // Null: this one runs here.
  virtual std::unique_ptr<Replica> Make(const ReplicaSeam& seam, ReplicaEvents* events) = 0;
  // The newest data format that the program of this replica reads. Nothing if it runs here. The
  // interfaces in `seam` may be null.
  virtual std::optional<uint32_t> ReadsUpto(const ReplicaSeam& seam) = 0;
};

class NativeReplica final : public Replica {
 public:
  NativeReplica(const ReplicaSeam& seam, ReplicaEvents* events) : seam_(seam), events_(events) {}

  void Start(const ReplicaOptions& options) override;
  bool serves() const override { return serves_; }
  bool holds() const override { return shard_ != nullptr; }
  void Submit(Request request, ResultFn done) override;
  ShardStats stats() const override;
  absl::StatusOr<uint64_t> Prepare() override { return router_->tenancy().Prepare(); }
  bool StepBack(const SlotSet& slots) override { return router_->StepBack(slots); }
  absl::Status ChangeMembers(ConfigurationId seen, const MemberChange& change) override {
    return router_->tenancy().ChangeMembers(seen, change);
  }
  Standing standing() const override;
  Generations generations() const override { return stores_.entries->generations(); }
  absl::StatusOr<LogState> Load(const std::string& object) const override;
  EntryId Applied(const std::string& object) const override;
  bool MayBeMadeAnew(const std::string& object, EntryId after) const override;
  LogState Inspect(const std::string& object) const override { return shard_->Inspect(object); }
  Shard::Elements InspectElements(const std::string& object) const override {
    return shard_->InspectElements(object);
  }

  Router& router() { return *router_; }
  Shard* shard() const { return shard_.get(); }
  const EntryStore& entries() const { return *stores_.entries; }
  StorageEngine& engine() const;

 private:
  void Open();
  EngineHooks MakeHooks();
  void OnOpened(const absl::Status& status);
  void Close();
  void BeginToServe();

  const ReplicaSeam seam_;
  ReplicaEvents* const events_;
  ReplicaOptions options_;
  bool serves_ = false;
  std::optional<Router> router_;
  storage::Stores stores_;
  std::shared_ptr<CheckedStores> checked_;  // null without a shadow
  std::unique_ptr<Shard> shard_;            // destroyed first, because it stands on the stores
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_REPLICA_NATIVE_REPLICA_H_
