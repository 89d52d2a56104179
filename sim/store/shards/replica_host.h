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
#include "core/replica/context/shard_stats.h"
#include "core/replica/shard.h"
#include "sim/store/library.h"
#include "sim/store/oracles/no_gap.h"
#include "sim/store/oracles/requests_end.h"
#include "sim/store/oracles/watch.h"
#include "sim/store/shards/attested.h"
#include "sim/store/shards/claim_reporter.h"
#include "sim/store/shards/command_watch.h"
#include "sim/store/shards/monitor.h"
#include "sim/store/shards/native_replica.h"
#include "sim/store/shards/replica.h"
#include "sim/store/shards/store_milestones.h"
#include "sim/store/shards/world_options.h"
#include "storage/log/file_format.h"
#include "storage/log/group_reader.h"

namespace paxosstore::sim {

// The parts of a world that all its ReplicaHosts use. All pointers must outlive the hosts.
struct HostContext {
  Simulation* simulation;
  EventQueue* queue;
  const Placement* placement;
  const WorldOptions* options;
  Judge* judge;
  Watch* watch;
  NoGap* no_gap;
  CommandWatch* commands;
  const std::vector<Monitor*>* monitors;
  // Called when a shard of the node starts to serve.
  std::function<void(NodeId)> on_serving;
  // Called when a shard of the node uses a configuration other than the initial one.
  std::function<void(NodeId, ShardId, const Configuration&)> on_members;

  // A hash of each object's data at each log entry, shared by all hosts so that they can check that
  // the replicas agree (StoreShadow::Digests).
  std::shared_ptr<std::map<std::pair<std::string, EntryId>, uint64_t>> element_digests =
      std::make_shared<std::map<std::pair<std::string, EntryId>, uint64_t>>();

  // The longest time that a request may take.
  Duration RequestBound() const;
};

class ReplicaHost final : public Host, private ClaimReporter {
 public:
  ReplicaHost(HostContext context, NodeId node, ShardId shard, Claims* claims);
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
  const Replica& replica() const;
  Replica& replica();
  // Returns the shard's request router, or null unless the shard serves and runs in this process.
  Router* router() const;
  // Returns the production Shard, or null unless the node holds the shard and runs it in this
  // process.
  Shard* shard() const;
  // Returns the shard's storage engine, for direct access by tests. REQUIRES: shard() != nullptr.
  StorageEngine& engine() const;
  // Returns the shard's log store. REQUIRES: shard() != nullptr.
  const EntryStore& entries() const { return native()->entries(); }
  // Replaces the object's data in the storage engine by `elements` without notifying the shard, to
  // test repair. A difference in this object is then no failure. REQUIRES: shard() != nullptr.
  void FalsifyElements(const std::string& object, const ElementBatch& elements);
  Generations generations() const;
  // Submits a client request to the shard, under the observation of the oracles, and passes the
  // result to `done`. The request may take `extra` longer than request_bound(). REQUIRES: serves().
  void Submit(Request request, ResultFn done, Duration extra = {});
  // Lists about `limit` objects from the cursor `from` on, and passes the page to `done`. REQUIRES:
  // router() != nullptr.
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done);
  Duration request_bound() const { return context_.RequestBound(); }
  // Returns the number of unanswered requests, including those for pages of a listing.
  // REQUIRES: running().
  uint64_t open_requests() const;
  // Begins a graceful stop: the shard refuses blocking and forwarded requests from now on.
  // REQUIRES: router() != nullptr.
  void BeginStop();
  // Finishes a graceful stop, and runs `drained` when the process may exit. Call it after
  // BeginStop.
  void Drain(Work drained);
  bool stopping() const;
  // Reports a failure if the shard has left a request unanswered for too long.
  void CheckRequests();
  // Notifies the oracle "all requests end" that the shard sends `message`.
  void OnSend(const Message& message);
  // Returns the newest version of the wire protocol that the shard's binary knows.
  uint32_t speaks_upto() const;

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
  // Returns a number that tells the current disk from all others that this host has had.
  uint32_t disk_number() const { return disks_.current; }
  // Deletes file number `which` (modulo the number of files), or reverts it to the last snapshot if
  // `old` is true. REQUIRES: !running().
  void LoseFile(uint32_t which, bool old) override;

  // Returns true if the disk is damaged, or if a read has failed in a cluster of one node. An
  // engine drops an object that it cannot read, and a single node has no peer to copy it from.
  bool HasLostData() const {
    return disk_.damaged() || (context_.options->nodes == 1 && disk_.counters().failed_reads > 0);
  }
  // Returns the parts of the log on disk whose damage the store must be able to detect.
  Attested WhatIsAttested() const;
  // Returns the model against which the shard's log and engines are checked. Returns null once the
  // shard has run in another process (as a guest), whose writes the simulator does not see.
  const StoreShadow* shadow() const { return shadow_.get(); }
  // Returns the shard's cumulative counters, summed over all its starts, including the current one.
  ShardStats stats() const;

 private:
  struct Process;
  // The state of a machine that was replaced. DiskModel::SetAside keeps its disk.
  struct OldMachine {
    uint32_t data_format;
    bool memory_lost;
    uint32_t disk_number;
  };

  void OnEvaluating(std::string_view object, const model::ObjectState& state) override;
  void OnProposing(const Value& value, const Request& request,
                   const std::vector<model::Reply>& replies) override;
  void OnState(std::string_view object, EntryId entry, const AcceptorState& state) override;
  void OnChosen(std::string_view object, EntryId entry, const Value& value) override;
  void OnRecovering(std::string_view object, EntryId chosen) override;
  void OnAnnounced() override;
  void OnElementsDiffer(std::string_view object, EntryId entry) override;
  void OnElementsDropped(std::string_view object) override;
  absl::Status OnOpened() override;
  void OnServing() override;
  void OnStopped(const absl::Status& status, bool refused) override;
  void OnEngineTold(std::string_view object, EntryId entry) override;
  void OnMembers(const Configuration& configuration) override;
  void OnClosed() override;
  uint64_t StoredLogEnd() const override { return platter_.last().value(); }
  EntryId FlushedElements(std::string_view object) const override;
  bool ReportsMissingData() const override {
    return !shard() || shard()->stats().objects_behind > 0;
  }
  void ForgetDeleted();
  void CheckJoinAfterLoss(const Configuration& configuration);
  // Returns true if the disk has never lost data or returned an error.
  bool IsUnharmed() const;
  std::unique_ptr<Replica> MakeReplica();
  // Returns the simulated interfaces on which the replica runs. While there is no process, the
  // executor, the disk and the network are null.
  ReplicaSeam Seam();
  uint32_t FindReadsUpto();
  NativeReplica* native() const;
  void CheckEngine(const ObjectTrack& object);
  absl::Status CheckRecovered();
  void FollowNewLog();
  std::vector<DiskPlace> FilesBesideLog() const;
  storage::Sequence EndThatMemoryNames() const;
  void SettleStrayWrites();
  void OnDurableBytes(std::string_view file, uint64_t offset, std::string_view bytes);
  // If the store reports a data loss although the disk had no fault, the oracle "storage recovers"
  // fails.
  void StartProcess() override;
  void StopProcess() override;
  void OnResumed(Duration length) override;
  uint64_t Salt() const;

  const HostContext context_;
  storage::GroupReader platter_;
  std::unique_ptr<StoreShadow> shadow_;
  bool may_be_guest_ = true;
  uint32_t reads_upto_ = FindReadsUpto();
  uint32_t data_format_ = storage::kOldestDataFormat;
  // What the storage engine has reported about the durability of one object.
  struct EngineReport {
    EntryId durable;  // The entry that the engine last reported as durable.
    // The highest entry at which the current process has dropped the object's data from the engine.
    EntryId dropped;
  };
  std::map<std::string, EngineReport, std::less<>> engine_told_;
  // True if the disk may have lost durable data, and the store must be notified at its next start.
  bool memory_lost_ = false;
  // True if the disk was rolled back without notifying the store, until the next start is checked.
  bool old_disk_ = false;
  // True if the other replicas have detected that the disk is outdated and repair is disabled. The
  // shard then refuses to start.
  bool found_old_ = false;
  // True from when the node gives the shard away until it next opens an empty store.
  bool given_away_ = false;
  // True from when the disk is wiped until the replica has rejoined or was added again.
  bool emptied_ = false;
  // The random id of the empty disk with which this node was last added to the shard
  // (Member::blank). It changes if the node is removed and added again.
  uint64_t joined_with_ = 0;
  // The disk id (`joined_with_`) that the node had when it last deleted its replica.
  uint64_t left_with_ = 0;
  // The number of errors that the disk had returned before the current process started.
  uint64_t errors_before_ = 0;
  // The object whose data FalsifyElements has corrupted on purpose, or nullopt if there is none.
  std::optional<std::string> falsified_;
  ConfigurationId counted_by_;
  // The newest configuration that the replica has ever used for quorums. Unlike `counted_by_`, it
  // is not reset when the replica is deleted.
  ConfigurationId newest_counted_by_;
  std::optional<OldMachine> old_machine_;
  struct {
    uint32_t current = 1, newest = 1;
  } disks_;
  ShardStats ended_;
  std::unique_ptr<Process> process_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_REPLICA_HOST_H_
