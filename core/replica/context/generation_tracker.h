// Owns what this replica remembers about lost votes (core/paxoslog/generations.h). All parts of the
// shard may read it, but it changes only through the transitions of this class. A transition takes
// effect in memory; the caller makes it durable with Write before it lets anything depend on it.
//
//   votes --BeginRejoining--> rejoining --Rejoin or Bootstrap, Write, EndRejoining--> votes
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_GENERATION_TRACKER_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_GENERATION_TRACKER_H_

#include <cstdint>
#include <utility>

#include "core/paxoslog/generations.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class GenerationTracker {
 public:
  explicit GenerationTracker(ShardCore* core)
      : core_(core), state_(core->seam.store->generations()) {}

  const Generations& operator*() const { return state_; }
  const Generations* operator->() const { return &state_; }
  // Returns whether this replica has lost data and has not yet announced that to all other
  // replicas.
  bool rejoining() const { return rejoining_; }
  // Returns whether this replica has found that the cluster is new (no replica has ever voted), and
  // is still making that fact durable.
  bool bootstrapping() const { return bootstrapping_; }

  // --- This replica's own losses of data.

  // Draws the random id of this replica's disk, if the disk is empty and has no id yet.
  void NumberEmptyDisk() { state_.NumberBlank(*core_->seam.random); }
  // Records that this replica may have forgotten votes, and has to announce that to the others.
  void BeginRejoining();
  // Records that this replica is about to announce `generation`, so that it can later distinguish
  // that generation from one of a replacement disk.
  void Announce(Generation generation);
  // Enters `generation`, which all other replicas have acknowledged. If `lost_more` is set, more
  // data was lost meanwhile, and that loss is still to be announced.
  void Rejoin(Generation generation, bool lost_more);
  // Makes this replica, whose disk is empty, a member of a new cluster. `lost_more` is as in
  // Rejoin.
  void Bootstrap(bool lost_more);
  // Records that the result of Rejoin or Bootstrap is durable.
  void EndRejoining();
  // Records that this replica again has a record of every object on which it may have voted.
  void EndInventory();

  // --- The other replicas.

  // Records the id of the empty disk of `node`, if both disks are empty.
  void MeetEmptyDisk(NodeId node, uint64_t id) { state_.Meet(node, id); }
  // Records that `node` has begun `generation`, which is newer than the one known so far.
  void LearnGeneration(NodeId node, Generation generation);
  // Records that the log of `node` is durable up to record number `upto`.
  void LearnLogLength(NodeId node, uint64_t upto) { state_.HearLog(node, upto); }

  // --- Membership changes.

  // Makes this replica a voting member in `generation`, because its empty disk was added to a
  // shard.
  void JoinAsNew(Generation generation);
  // Records a configuration that is newer than the recorded one.
  void Adopt(const Configuration& newer);
  // Records that the state transfer for the configuration `id` is complete.
  void EndStateTransfer(ConfigurationId id);

  // Makes the current state durable. Then `durable` runs, unless the store fails.
  template <typename F>
  void Write(F durable) {
    if (core_->seam.observer != nullptr) core_->seam.observer->OnGenerations(state_);
    core_->seam.store->WriteGenerations(state_, core_->IfDurable(std::move(durable)));
  }

  // Checks that an empty disk never counts as complete, that a bootstrap is part of rejoining, that
  // no state transfer is ahead of the configuration, and that nothing is older than what was
  // written.
  void CheckInvariants() const;

 private:
  friend struct GenerationTrackerPeer;  // Tests set the state directly.

  ShardCore* core_;
  Generations state_;
  bool rejoining_ = false;
  bool bootstrapping_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_GENERATION_TRACKER_H_
