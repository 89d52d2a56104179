// A replica that runs in this process, on the given implementations of core/runtime.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_NATIVE_REPLICA_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_NATIVE_REPLICA_H_

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/cluster/placement.h"
#include "core/runtime/runtime.h"
#include "net/node/host/shard_host.h"
#include "sim/store/shards/replica.h"

namespace paxosstore::sim {

class StoreShadow;
struct CheckedStores;

// The identity of a replica and the runtime interfaces on which it runs. All pointers must outlive
// the replica.
struct ReplicaSeam {
  NodeId self;
  ShardId shard;
  const Placement* placement;
  Clock* clock;
  Executor* executor;
  Disk* disk;
  Network* network;
  Random* random;
  // The zone of every node. If the map is empty, only the initial members exist.
  std::map<NodeId, std::string> zones = {};
  // The model against which the replica's log and storage engines are checked. Null disables these
  // checks.
  StoreShadow* shadow = nullptr;
};

// A factory of guests: replicas that run in another process, and so can be of another build.
class ReplicaMaker {
 public:
  virtual ~ReplicaMaker() = default;
  // Creates the replica that `seam` describes in another process. Returns null if that replica
  // should run in this process instead.
  virtual std::unique_ptr<Replica> Make(const ReplicaSeam& seam, ReplicaEvents* events) = 0;
  // Returns the newest data format that the binary of this replica reads, or nullopt if the replica
  // runs in this process. The interfaces in `seam` may be null.
  virtual std::optional<uint32_t> ReadsUpto(const ReplicaSeam& seam) = 0;
};

class NativeReplica final : public Replica {
 public:
  // With `host`, the replica is that of a whole node, which starts it and must also call the hooks
  // of MakeHooks.
  NativeReplica(const ReplicaSeam& seam, ReplicaEvents* events, ShardHost* host = nullptr)
      : seam_(seam), events_(events), host_(host != nullptr ? *host : own_host_) {}

  // Returns the hooks that report to ReplicaEvents and to the shadow.
  ShardHost::Hooks MakeHooks();

  void Start(const ReplicaOptions& options) override;
  bool serves() const override { return serves_; }
  bool holds() const override { return shard() != nullptr; }
  void Submit(Request request, ResultFn done) override;
  ShardStats stats() const override;
  absl::StatusOr<uint64_t> Prepare() override { return host_.lifecycle().Prepare(); }
  bool DrainSlots(const SlotSet& slots) override { return host_.router().DrainSlots(slots); }
  absl::Status ChangeMembers(ConfigurationId seen, const MemberChange& change) override {
    return host_.lifecycle().ChangeMembers(seen, change);
  }
  Standing standing() const override;
  Generations generations() const override { return host_.stores().entries->generations(); }
  absl::StatusOr<LogState> Load(const std::string& object) const override;
  EntryId Applied(const std::string& object) const override;
  bool MayBeMadeAnew(const std::string& object, EntryId after) const override;
  LogState Inspect(const std::string& object) const override { return shard()->Inspect(object); }
  Shard::Elements InspectElements(const std::string& object) const override {
    return shard()->InspectElements(object);
  }

  bool is_open() const { return host_.stores().entries != nullptr; }
  Router& router() { return host_.router(); }
  Shard* shard() const { return host_.shard(); }
  const EntryStore& entries() const { return *host_.stores().entries; }
  StorageEngine& engine() const;

 private:
  absl::Status OnOpened(ShardContext* context);
  void BeginToServe();

  const ReplicaSeam seam_;
  ReplicaEvents* const events_;
  ReplicaOptions options_;
  bool serves_ = false;
  // The wrappers that check the log and the engines against a model, or null if there is no model
  // (ReplicaSeam::shadow) or no open store. Owned by host_.
  const CheckedStores* checked_ = nullptr;
  ShardHost own_host_;
  ShardHost& host_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_NATIVE_REPLICA_H_
