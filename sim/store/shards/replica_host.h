// The Host that runs one shard of a PaxosStore node. Its process is production code on simulated
// interfaces, and the oracles observe all of these.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_REPLICA_HOST_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_REPLICA_HOST_H_

#include <paxsim/sim_disk.h>
#include <paxsim/simulation.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "core/replica/shard.h"
#include "sim/store/library.h"
#include "sim/store/oracles/observed_replica.h"
#include "sim/store/oracles/oracles.h"
#include "sim/store/shards/attested.h"
#include "sim/store/shards/native_replica.h"
#include "sim/store/shards/replica.h"
#include "sim/store/shards/store_milestones.h"
#include "sim/store/shards/world_options.h"
#include "storage/log/file_format.h"

namespace paxosstore::sim {

class World;

class ReplicaHost final : public Host {
 public:
  ReplicaHost(World* world, NodeId node, ShardId shard);
  ~ReplicaHost() override;

  void Crash() override;
  // Switches the build that the shard runs from its next start on: from the guest build (another
  // version, in its own process) to this one, or back.
  void ExchangeBuild();
  // Returns the newest data format that the shard's binary can read.
  uint32_t reads_upto() const { return reads_upto_; }
  // Returns the format of the shard's data directory. An empty directory has the oldest supported
  // format; see data_formats.h.
  uint32_t data_format() const { return data_format_; }
  // Raises the format of the data directory to `format`, durably and at once. Returns an error if
  // the binary does not support it. Implements StoreOptions::raise_format.
  [[nodiscard]] absl::Status RaiseDataFormat(uint32_t format);

  // Returns true if the shard accepts requests, either for its open store or to forward them.
  // Returns false during a planned stop.
  bool serves() const override;
  // Returns true if the shard runs and has a store on this node, and so does not just forward.
  bool holds() const { return process_ != nullptr && replica().holds(); }
  // Returns the replica of the running process. REQUIRES: running().
  const Replica& replica() const { return *process_; }
  Replica& replica() { return *process_; }
  // Returns the shard's request router, or null unless the shard serves and runs in this process.
  Router* router() const;
  // Returns the production Shard, or null unless the node holds the shard and runs it in this
  // process.
  Shard* shard() const { return observed_->shard(); }
  // Returns the shard's storage engine, for direct access by tests. REQUIRES: shard() != nullptr.
  StorageEngine& engine() const { return observed_->engine(); }
  // Returns the shard's log store. REQUIRES: shard() != nullptr.
  const EntryStore& entries() const { return native()->entries(); }
  // Replaces the object's data in the storage engine by `elements` without notifying the shard, to
  // test repair. A difference in this object is then no failure. REQUIRES: shard() != nullptr.
  void FalsifyElements(const std::string& object, const ElementBatch& elements);
  Generations generations() const { return observed_->generations(); }
  // Submits a client request to the shard, under the observation of the oracles, and passes the
  // result to `done`. The request may take `extra` longer than request_bound(). REQUIRES: serves().
  void Submit(Request request, ResultFn done, Duration extra = {});
  // Lists about `limit` objects from the cursor `from` on, and passes the page to `done`. REQUIRES:
  // router() != nullptr.
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done);
  Duration request_bound() const;
  // Returns the number of unanswered requests, including those for pages of a listing.
  // REQUIRES: running().
  uint64_t open_requests() const { return observed_->open_calls(); }
  // Begins a graceful stop: the shard refuses blocking and forwarded requests from now on.
  // REQUIRES: router() != nullptr.
  void BeginStop();
  // Finishes a graceful stop, and runs `drained` when the process may exit. Call it after
  // BeginStop.
  void Drain(Work drained);
  bool stopping() const { return observed_->stopping(); }

  // Flips `bits` bits in one log write that a later write confirms as durable (attested.h). Returns
  // false if there is no such write.
  bool RotAttested(uint32_t bits);
  // Flips bits of durable data outside the log (DiskOptions::other_files_per_rot): in an engine's
  // file, a hint file, or the record of lost votes. Returns false if there is no such file. Use it
  // only for replicas that repair themselves.
  bool RotBesideLog(uint32_t bits);
  // WipeDisk replaces the disk with an empty one. RollBackDisk restores its last snapshot, and
  // notifies the store of the loss at its next start. REQUIRES: !running().
  void WipeDisk() override;
  void RollBackDisk() override;
  // Restores the disk to its last snapshot without notifying the store, as if the node were started
  // on an old copy of its data directory.
  void ReturnOldDisk();
  // Sets the disk aside and continues with an empty one. REQUIRES: !running().
  void ReplaceMachine();
  // Puts back the disk that ReplaceMachine has set aside, if any. REQUIRES: !running().
  void ReturnOldMachine();
  // Deletes file number `which` (modulo the number of files), or reverts it to the last snapshot if
  // `old` is true. REQUIRES: !running().
  void LoseFile(uint32_t which, bool old) override;

  // Returns the parts of the log on disk whose damage the store must be able to detect.
  Attested WhatIsAttested() const;
  // Returns the model against which the shard's log and engines are checked. Returns null once the
  // shard has run in another process (as a guest), whose writes the simulator does not see.
  const StoreShadow* shadow() const { return observed_->shadow(); }
  // Returns the shard's cumulative counters, summed over all its starts, including the current one.
  ShardStats stats() const;

 private:
  class Observer;
  // The state of a machine that was replaced. DiskModel::SetAside keeps its disk.
  struct OldMachine {
    uint32_t data_format;
    bool memory_lost;
    uint32_t disk_number;
  };

  void OnStopped(const absl::Status& status, bool refused);
  std::unique_ptr<Replica> MakeReplica();
  // Returns the simulated interfaces on which the replica runs. While there is no process, the
  // executor, the disk and the network are null.
  ReplicaSeam Seam();
  uint32_t FindReadsUpto();
  NativeReplica* native() const;
  void SettleStrayWrites();
  void StartProcess() override;
  void StopProcess() override;
  void OnResumed(Duration length) override;
  uint64_t Salt() const;

  World& world_;
  const std::unique_ptr<ObservedReplica> observed_;
  bool may_be_guest_ = true;
  uint32_t reads_upto_ = FindReadsUpto();
  uint32_t data_format_ = storage::kOldestDataFormat;
  // True if the disk may have lost durable data, and the store must be notified at its next start.
  bool memory_lost_ = false;
  // True if the other replicas have detected that the disk is outdated and repair is disabled. The
  // shard then refuses to start.
  bool found_old_ = false;
  std::optional<OldMachine> old_machine_;
  const std::unique_ptr<ShardStats> ended_;
  std::unique_ptr<Replica> process_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_REPLICA_HOST_H_
