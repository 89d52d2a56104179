// One shard of one node as the oracles see it, over all its processes and disks. It decodes what
// the disk makes durable, records the events of the replica, and notifies the oracles.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_OBSERVED_REPLICA_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_OBSERVED_REPLICA_H_

#include <paxsim/sim_disk.h>
#include <paxsim/simulation.h>

#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "sim/store/library.h"
#include "sim/store/oracles/oracle.h"
#include "sim/store/shards/native_replica.h"
#include "storage/log/group_reader.h"

namespace paxosstore::sim {

class Oracles;

class ObservedReplica : public ReplicaEvents {
 public:
  // Adds the replica to `cluster`. Its files are in `folder` of `disk`, which is "" or ends with a
  // slash. `salt` is that of its log.
  ObservedReplica(ObservedCluster* cluster, NodeId node, ShardId shard, DiskModel* disk,
                  std::string folder, uint64_t salt);
  ~ObservedReplica() override;

  // --- What oracles may ask. Tests override the virtual functions. ---

  NodeId node() const { return node_; }
  ShardId shard_id() const { return shard_; }
  size_t index() const { return index_; }
  std::string name() const { return "n" + ToString(node_) + "/s" + ToString(shard_); }
  ClaimBook& book() const { return book_; }
  NodeClaims& claims() const { return book_.Of(node_); }

  bool running() const { return process_ != nullptr; }
  bool is_guest() const { return running() && native_ == nullptr; }
  // Returns true during a planned stop.
  bool stopping() const { return stopping_; }
  // Returns true if the process runs and has a store, and so does not just forward.
  virtual bool holds() const { return running() && process_->holds(); }
  // Returns true if the node has given the shard away, and has not opened an empty store since.
  bool given_away() const { return given_away_; }
  // REQUIRES: running().
  const Replica& process() const { return *process_; }
  // Returns the production Shard, or null unless holds() and the process is no guest.
  Shard* shard() const { return native_ == nullptr ? nullptr : native_->shard(); }
  // The next three functions require an open store. Guests support only generations().
  Generations generations() const { return process_->generations(); }
  const EntryStore& entries() const { return native_->entries(); }
  StorageEngine& engine() const { return native_->engine(); }
  // Returns the number of unanswered calls, including those for pages of a listing.
  uint64_t open_calls() const { return open_calls_; }
  // Returns the id of the empty disk (Member::blank) with which the node last deleted its replica.
  uint64_t left_with() const { return left_with_; }

  DiskModel& disk() const { return *disk_; }
  // Returns a number that tells the current disk from all others that the replica has had.
  uint32_t disk_number() const { return disk_number_; }
  // Returns true if a fault or the operator may have changed or lost durable data.
  bool damaged() const { return disk_->damaged() || was_replaced_; }
  // Returns the replica's durable Generations (its record of data losses and of the members), or
  // nullopt unless KeepsWrites().
  virtual std::optional<Generations> StoredGenerations() const;
  // Returns the sequence number of the last log record that is durable on the replica's disk.
  virtual uint64_t StoredLogEnd() const;
  // Returns the log entry up to which the storage engine has flushed the object's data to disk,
  // even if the engine has not reported that yet. Returns 0 if nothing is known to be flushed.
  EntryId FlushedElements(std::string_view object) const;
  // Whether the disk has neither been damaged nor returned an error.
  bool DiskIsSound() const { return !damaged() && disk_->errors_given() == 0; }
  // Returns true if no fault has hit single files of the disk. A disk that was only emptied or
  // rolled back as a whole still holds all that was synced since.
  bool KeepsWrites() const;
  // Whether the replica's own statistics say that it lacks data of at least one object.
  virtual bool ReportsMissingData() const;
  // Returns true if the disk is sound and is trusted to honour syncs.
  bool IsUnharmed() const;
  // Returns true if the disk is damaged, or if a read has failed in a cluster of one node. An
  // engine drops an object that it cannot read, and a single node has no peer to copy it from.
  bool HasLostData() const;
  // Returns true if the disk has returned an error to the current process.
  bool HasSeenDiskError() const { return disk_->errors_given() > errors_before_; }
  // Returns the model against which the shard's log and engines are checked. Returns null once the
  // shard has run in another process (as a guest), whose writes the simulator does not see.
  StoreShadow* shadow() const { return shadow_.get(); }

  // --- What the machine reports ---

  // `process` must stay valid until OnProcessEnd.
  void OnProcessStart(Replica* process);
  void OnStopBegun() { stopping_ = true; }
  void OnProcessEnd();
  // Call this once in each kTickEvery, and say whether the process is paused.
  static constexpr Duration kTickEvery = Seconds(1);
  void OnTick(bool paused);
  // OnRequest and OnListing report a client's call, and return the callback to use instead of
  // `done`.
  ResultFn OnRequest(const Request& request, ResultFn done, Duration extra);
  ObjectPageFn OnListing(ObjectPageFn done);
  void OnSend(NodeId to, const Message& message);
  // `file` is a name within the replica's folder.
  void OnDurableBytes(std::string_view file, uint64_t offset, std::string_view bytes);
  // The replica has got an empty disk.
  void OnWiped();
  // The disk has gone back to an earlier state, and the store is not notified of that.
  void OnOldDisk() { old_disk_ = true; }
  // Like OnOldDisk, for a disk that the other replicas ignore until it has rejoined.
  void OnFencedDisk(uint32_t number);
  // Continues at the end of the log on the disk, after that log has lost records.
  void FollowNewLog();
  // The simulator changes the object's elements on purpose, so they may differ from the others'.
  void OnFalsified(const std::string& object);

  // --- What the replica reports. An override must call these functions. ---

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
  void OnBallot(std::string_view object, EntryId entry, Ballot ballot,
                const Value* previous) override;
  void OnReadBegun(std::string_view object, uint64_t round) override;
  void OnReadEnded(std::string_view object, EntryId version) override;
  void OnGenerations(const Generations& generations) override;
  void OnChangeProposed(const Configuration& next) override;
  void OnLeftoverRemoved(std::string_view object) override;
  void OnLossAccepted() override;

 protected:
  // These are the parts of OnOpened that record the claims of a start.
  void RecordOpened(const Generations& generations);
  void RecordLoaded(const ObjectTrack& track, const LogState& state, EntryId elements);
  // Begins to decode the log that has this salt, from its first record.
  void FollowLog(uint64_t salt);
  // Records that the files were replaced without a fault of the disk.
  void OnReplaced();

  ObservedCluster& cluster_;
  const std::string folder_;
  uint64_t salt_ = 0;

 private:
  absl::Status LoadAll();
  void RecordShown(NodeId to, std::string_view object, const ShownVote& state,
                   std::optional<uint64_t> round);
  void ForgetDeleted();
  void CheckJoinAfterLoss(const Configuration& configuration);

  Oracles& oracles_;
  ClaimBook& book_;
  const NodeId node_;
  const ShardId shard_;
  const size_t index_;
  DiskModel* const disk_;
  std::optional<storage::GroupReader> platter_;
  std::unique_ptr<StoreShadow> shadow_;
  Replica* process_ = nullptr;
  NativeReplica* native_ = nullptr;  // equal to `process_`, or null for a guest
  bool stopping_ = false;
  uint64_t open_calls_ = 0;
  uint32_t disk_number_ = 1, disks_ = 1;
  bool was_replaced_ = false;
  // True if the disk was rolled back without notifying the store, until the next start is checked.
  bool old_disk_ = false;
  // The sum of the disk's counters of confirmed but lost data, when the store was last opened.
  uint64_t lies_before_ = 0;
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
  // The object whose data the simulator has corrupted on purpose, or nullopt if there is none.
  std::optional<std::string> falsified_;
};

// The state that an oracle keeps for each replica.
template <typename T>
class PerReplica {
 public:
  T& operator[](const ObservedReplica& replica) {
    if (items_.size() <= replica.index()) items_.resize(replica.index() + 1);
    return items_[replica.index()];
  }

 private:
  std::deque<T> items_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_OBSERVED_REPLICA_H_
