// Owns this replica's record of generations, which count how often each member has lost data
// (core/paxoslog/generations.h). All parts of the shard may read it, but it changes only through
// the transitions of this class. A transition takes effect in memory; the caller makes it durable
// with Write before it lets anything depend on it.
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
  // Records that this replica is about to announce `generation` as its new count of data losses, so
  // that after a restart it can tell that generation from one begun by a replacement disk.
  void Announce(Generation generation);
  // Makes `generation` this replica's count of data losses, after all other replicas have
  // acknowledged it. If `lost_more` is true, more data was lost meanwhile and is still to be
  // announced.
  void Rejoin(Generation generation, bool lost_more);
  // Makes this replica, whose disk is empty, a member of a new cluster. If `lost_more` is true, it
  // has lost data meanwhile and still has to announce that to the others.
  void Bootstrap(bool lost_more);
  // Records that this replica has finished announcing a loss of data, or joining a new cluster.
  // Call it when the state set by Rejoin or Bootstrap is durable.
  void EndRejoining();
  // Records that this replica again has a record of every object on which it may have voted.
  void EndInventory();

  // --- The other replicas.

  // Records that `node` has an empty disk with the random id `id`, if this replica's disk is empty
  // too. Such records later prove that the cluster is new.
  void MeetEmptyDisk(NodeId node, uint64_t id) { state_.Meet(node, id); }
  // Records `generation` as the new count of data losses of `node`. It must exceed the known one.
  void LearnGeneration(NodeId node, Generation generation);
  // Records that the log of `node` is durable up to record number `upto`.
  void LearnLogLength(NodeId node, uint64_t upto) { state_.HearLog(node, upto); }

  // --- Membership changes.

  // Makes this replica a voting member, because a membership change has added it with its empty
  // disk. `generation` is the initial value of its count of data losses.
  void JoinAsNew(Generation generation);
  // Records the membership configuration `newer`, which must be newer than the recorded one.
  void Adopt(const Configuration& newer);
  // Records that the state transfer for the configuration `id` is complete.
  void EndStateTransfer(ConfigurationId id);

  // Writes the tracked state (counts of data losses, configuration) to the store, and runs
  // `durable` when it is on disk. If the write fails, the shard fails and `durable` does not run.
  template <typename F>
  void Write(F durable) {
    if (core_->seam.observer != nullptr) core_->seam.observer->OnGenerations(state_);
    core_->seam.store->WriteGenerations(state_, core_->IfDurable(std::move(durable)));
  }

  // Checks that the tracked state is consistent and not older than its copy in the store. For
  // example, a replica with an empty disk never claims to know all objects.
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
