// One shard of one simulated node. The machine part survives crashes (the disk, the random source,
// the clock). The process part does not; it is one incarnation at a time.
//
// A crash destroys exactly the process part, at the end of the event that asks for it. The process
// part is production code on simulated interfaces, and the oracles observe all of these.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_REPLICA_HOST_H_
#define PAXOSSTORE_SIM_STORE_WORLD_REPLICA_HOST_H_

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "core/replica/shard.h"
#include "sim/disk/sim_disk.h"
#include "sim/kernel/decisions.h"
#include "sim/kernel/event_queue.h"
#include "sim/kernel/sim_clock.h"
#include "sim/kernel/sim_executor.h"
#include "sim/network/sim_network.h"
#include "sim/store/oracles/no_gap.h"
#include "sim/store/oracles/requests_end.h"
#include "sim/store/oracles/watch.h"
#include "sim/store/replica/native_replica.h"
#include "sim/store/replica/replica.h"
#include "sim/store/world/attested.h"
#include "sim/store/world/claim_reporter.h"
#include "sim/store/world/command_watch.h"
#include "sim/store/world/milestone.h"
#include "sim/store/world/monitor.h"
#include "sim/store/world/world_options.h"
#include "storage/log/file_format.h"
#include "storage/log/group_reader.h"

namespace paxosstore::sim {

// Shared by all hosts of a world. All pointers outlive the hosts.
struct HostContext {
  EventQueue* queue;
  NetworkModel* network;
  Decisions* decisions;
  const Placement* placement;
  const WorldOptions* options;
  Judge* judge;
  Watch* watch;
  NoGap* no_gap;
  CommandWatch* commands;
  const std::vector<Monitor*>* monitors;
  uint64_t seed;
  // See World::set_on_milestone.
  std::function<void(NodeId, Milestone)> on_milestone;
  // Called when a shard of the node starts to serve.
  std::function<void(NodeId)> on_serving;
  // Called when a shard of the node uses a configuration other than the initial one.
  std::function<void(NodeId, ShardId, const Configuration&)> on_members;

  // The StoreShadow::Digests that all hosts share.
  std::shared_ptr<std::map<std::pair<std::string, EntryId>, uint64_t>> element_digests =
      std::make_shared<std::map<std::pair<std::string, EntryId>, uint64_t>>();

  // The longest time that a request may take.
  Duration RequestBound() const;
};

class ReplicaHost final : private ClaimReporter {
 public:
  // The incarnation of `node` cannot continue: its store has failed, or could not be opened
  // (`refused`). The process must end.
  using OnFailure = absl::AnyInvocable<void(const absl::Status& why, bool refused)>;

  ReplicaHost(HostContext context, NodeId node, ShardId shard, const SimClock* clock,
              Claims* claims, OnFailure on_failure);
  ~ReplicaHost() override;

  // Starts an incarnation: opens the store and serves when it is durable. If the store does not
  // open, this is a failure of "storage recovers", unless its disk was damaged or returned errors.
  // REQUIRES: !running().
  void Start();
  // Ends the incarnation. A power cut also loses unsynced data, as the disk model draws it.
  // REQUIRES: not called from an event of this host.
  void Crash();
  void KillProcess();
  // From the next start on, the shard runs in this process if it ran as a guest, and vice versa.
  void ExchangeBuild();
  // The newest data format that the shard's binary reads, and the format of its data directory. An
  // empty directory has the oldest supported format; see data_formats.h.
  uint32_t reads_upto() const { return reads_upto_; }
  uint32_t data_format() const { return data_format_; }
  // Implements StoreOptions::raise_format. The new format is durable at once.
  [[nodiscard]] absl::Status RaiseDataFormat(uint32_t format);
  void Pause();
  void Resume();

  bool running() const { return process_ != nullptr; }
  bool paused() const { return context_.queue->paused(actor_); }
  // Returns true if the shard accepts requests, either for its open store or to forward them.
  // Returns false during a planned stop.
  bool serves() const;
  bool holds() const { return running() && replica().holds(); }
  // REQUIRES: running().
  const Replica& replica() const;
  Replica& replica();
  // For tests. Returns null unless the shard serves and runs in this process.
  Router* router() const;
  // For tests. Returns null unless the node holds the shard and runs it in this process.
  Shard* shard() const;
  // For tests that change the engine without the shard. REQUIRES: shard() != nullptr.
  StorageEngine& engine() const;
  // REQUIRES for both: shard() != nullptr.
  const EntryStore& entries() const { return native()->entries(); }
  // Replaces the object's elements in the engine without notifying the shard. It is then no failure
  // if the replicas find a difference in this object.
  void FalsifyElements(const std::string& object, const ElementBatch& elements);
  Generations generations() const;
  // The oracles observe client requests that are submitted here. `extra` is how much longer than
  // request_bound() this one may take. REQUIRES: serves().
  void Submit(Request request, ResultFn done, Duration extra = {});
  // See Router::ListObjects. REQUIRES: router() != nullptr.
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done);
  Duration request_bound() const { return context_.RequestBound(); }
  // Returns the number of unanswered requests, including those for pages of a listing.
  // REQUIRES: running().
  uint64_t open_requests() const;
  // The two steps of a planned stop, as in Router. REQUIRES: router() != nullptr before the first.
  void BeginStop();
  void Drain(Work drained);
  bool stopping() const;
  void CheckRequests();
  // The shard sends this message.
  void OnSend(const Message& message);

  // Flips `bits` bits of one attested commit group. Returns false if there is none.
  bool RotAttested(uint32_t bits);
  // Flips bits of durable data outside the log (DiskOptions::other_files_per_rot): in an engine's
  // file, a hint, or the record of lost votes. Returns false if there is no such file. Use it only
  // for replicas that repair themselves.
  bool RotBesideLog(uint32_t bits);
  // WipeDisk replaces the disk with an empty one. RollBackDisk restores its state at TakeSnapshot.
  // REQUIRES: !running().
  void WipeDisk();
  void RollBackDisk();
  // Like RollBackDisk, but the store is not notified. This simulates an old data directory.
  void ReturnOldDisk();
  // See disk_verbs.h for these three. REQUIRES: !running().
  void ReplaceMachine();
  void ReturnOldMachine();
  void LoseFile(uint32_t which, bool old);

  ActorId actor() const { return actor_; }
  DiskModel& disk() { return disk_; }
  const DiskModel& disk() const { return disk_; }
  // Returns true if the disk is damaged, or if it is the only one and has failed a read. An engine
  // drops an object that it cannot read, and a single node has no peer to copy it from.
  bool HasLostData() const {
    return disk_.damaged() || (context_.options->nodes == 1 && disk_.counters().failed_reads > 0);
  }
  Attested WhatIsAttested() const;
  // Null once a guest has run this shard, because the simulator does not see what guests store.
  const StoreShadow* shadow() const { return shadow_.get(); }
  uint64_t starts() const { return starts_; }
  // The sums over all incarnations, including the current one.
  ShardStats stats() const;

 private:
  struct Process;
  // The state of a machine that was replaced. DiskModel::SetAside keeps its disk.
  struct OldMachine {
    uint32_t data_format;
    bool memory_lost;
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
  std::unique_ptr<Replica> MakeReplica(Process* process);
  // Without a process, the seam has no executor, disk or network.
  ReplicaSeam SeamOf(Process* process);
  uint32_t FindReadsUpto();
  NativeReplica* native() const;
  void CheckEngine(const ObjectTrack& object);
  absl::Status CheckRecovered();
  void FollowNewLog();
  std::vector<DiskPlace> FilesBesideLog() const;
  storage::Sequence EndThatMemoryNames() const;
  // Flips bits in one of these places.
  bool Rot(const std::vector<DiskPlace>& places, uint32_t bits, uint64_t ordinal);
  void SettleStrayWrites();
  void OnDurableBytes(std::string_view file, uint64_t offset, std::string_view bytes);
  void EndProcess();
  uint64_t Salt() const;

  const HostContext context_;
  const NodeId node_;
  const ShardId shard_;
  const SimClock* const clock_;
  OnFailure on_failure_;
  const ActorId actor_;
  DiskModel disk_;
  SimRandom random_;
  storage::GroupReader platter_;
  std::unique_ptr<StoreShadow> shadow_;
  bool may_be_guest_ = true;
  uint32_t reads_upto_ = FindReadsUpto();
  uint32_t data_format_ = storage::kOldestDataFormat;
  uint64_t starts_ = 0;
  // What the engine has reported about one object.
  struct EngineReport {
    EntryId durable;  // The entry that the engine last reported as durable.
    EntryId dropped;  // The highest entry at which this process has dropped the object.
  };
  std::map<std::string, EngineReport, std::less<>> engine_told_;
  bool memory_lost_ = false;  // The disk was rolled back, and the store must be notified.
  bool old_disk_ = false;     // The disk was rolled back, and the store is not notified.
  // The other replicas have detected that the disk is outdated, and this replica cannot repair
  // itself.
  bool found_old_ = false;
  // The replica has been given away since an empty store was last opened.
  bool given_away_ = false;
  // This is true from the loss of the disk until the replica has rejoined or was added again.
  bool emptied_ = false;
  // A node draws a random number for its empty disk, and the configuration that adds the node
  // records it (Member::blank). This is the number last seen for this node. It changes if the node
  // is removed and added again.
  uint64_t joined_with_ = 0;
  uint64_t left_with_ = 0;      // The value of `joined_with_` when a replica was last deleted.
  uint64_t errors_before_ = 0;  // The number of disk errors before this incarnation.
  std::optional<std::string> falsified_;  // The object that was passed to FalsifyElements.
  ConfigurationId counted_by_;
  ConfigurationId newest_counted_by_;  // The deletion of the replica does not reset this one.
  std::optional<OldMachine> old_machine_;
  Instant paused_at_;
  ShardStats ended_;
  std::unique_ptr<Process> process_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_REPLICA_HOST_H_
