// Functions that damage the disks of one node, in all its shards. sim/disk/sim_disk.h describes the
// effects.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_DISK_VERBS_H_
#define PAXOSSTORE_SIM_STORE_WORLD_DISK_VERBS_H_

#include <cstdint>

#include "sim/store/world/world.h"

namespace paxosstore::sim {

// Calls `fn(host)` for each shard of the node.
template <typename Fn>
void ForEachHost(World& world, NodeId node, Fn fn) {
  for (const ShardId shard : world.shards()) fn(world.host(node, shard));
}

// --- Damage that a store can detect: it may refuse to continue, but must not be wrong ---
//
// Flips bits of one attested commit group of one shard. Returns false if there is none yet.
bool RotDisk(World& world, NodeId node, uint32_t bits);
// Like RotDisk, for files other than the log. See ReplicaHost::RotBesideLog.
bool RotBesideLog(World& world, NodeId node, uint32_t bits);
void LoseNextWrites(World& world, NodeId node, uint32_t count);
void MisdirectNextWrites(World& world, NodeId node, uint32_t count);
// SetReadErrors makes this percentage of reads fail. SetMisreads makes this percentage return the
// bytes of another location. A percentage of 0 ends the fault.
void SetReadErrors(World& world, NodeId node, uint64_t percent);
void SetMisreads(World& world, NodeId node, uint64_t percent);
void SetDiskFull(World& world, NodeId node, bool full);

// --- Damage that a store alone cannot detect ---
void LoseNextTails(World& world, NodeId node, uint32_t count);
void LieAboutNextSyncs(World& world, NodeId node, uint32_t count);
// Crashes the node, and removes this file from each of its disks.
void RemoveFile(World& world, NodeId node, std::string_view name);
void SnapshotDisk(World& world, NodeId node);
// All functions from here on stop the node first.
void RollBackDisk(World& world, NodeId node);
// Like RollBackDisk, but the store is not notified of the rollback.
void ReturnOldDisk(World& world, NodeId node);
void WipeDisk(World& world, NodeId node);
// A machine with an empty disk takes the place of the node. The old machine keeps its disk.
void ReplaceMachine(World& world, NodeId node);
// The machine that was replaced last takes its place again, and is not notified of what has
// happened meanwhile. Its replacement is removed permanently. If no machine was replaced, the node
// only stops.
void ReturnOldMachine(World& world, NodeId node);

// Stops the node. One file of each of its disks, selected by `which`, disappears; with `old` it
// goes back to its state at SnapshotDisk. If the store could not notice that, the file disappears
// instead: see ReturnOldDisk.
void LoseFile(World& world, NodeId node, uint32_t which, bool old);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_DISK_VERBS_H_
