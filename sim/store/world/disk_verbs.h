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
// Flips `bits` bits in a log write of one shard of the node. It picks a write that a later one
// confirms as durable, so the damage is detectable. Returns false if there is none yet.
bool RotDisk(World& world, NodeId node, uint32_t bits);
// Flips `bits` bits in files of one shard other than its log, such as those of its storage engines.
// Returns false if there is no such file.
bool RotBesideLog(World& world, NodeId node, uint32_t bits);
// Makes each of the next `count` syncs of each of the node's disks lose its last write.
void LoseNextWrites(World& world, NodeId node, uint32_t count);
// Makes the last write of each of the next `count` syncs of each disk land in a wrong place.
void MisdirectNextWrites(World& world, NodeId node, uint32_t count);
// SetReadErrors makes this percentage of reads fail. SetMisreads makes this percentage return the
// bytes of another location. A percentage of 0 ends the fault.
void SetReadErrors(World& world, NodeId node, uint64_t percent);
void SetMisreads(World& world, NodeId node, uint64_t percent);
void SetDiskFull(World& world, NodeId node, bool full);

// --- Damage that a store alone cannot detect ---
// Makes each of the next `count` syncs of each disk lose its last write, even if that write is the
// end of the log, where the loss cannot be detected.
void LoseNextTails(World& world, NodeId node, uint32_t count);
void LieAboutNextSyncs(World& world, NodeId node, uint32_t count);
// Crashes the node, and removes this file from each of its disks.
void RemoveFile(World& world, NodeId node, std::string_view name);
// Saves the state of the node's disks for RollBackDisk, ReturnOldDisk and LoseFile.
void SnapshotDisk(World& world, NodeId node);
// Crashes the node and restores its disks to their state at SnapshotDisk. The store is notified of
// the loss at its next start.
void RollBackDisk(World& world, NodeId node);
// Crashes the node and restores its disks to their state at SnapshotDisk, without notifying the
// store.
void ReturnOldDisk(World& world, NodeId node);
// Crashes the node and empties its disks.
void WipeDisk(World& world, NodeId node);
// Crashes the node and replaces its machine by one with empty disks. The old disks are kept for
// ReturnOldMachine.
void ReplaceMachine(World& world, NodeId node);
// Crashes the node and gives it back the disks that the last ReplaceMachine took away, without
// notifying the store. The disks of the replacement are discarded. If no machine was replaced, the
// node only crashes.
void ReturnOldMachine(World& world, NodeId node);

// Crashes the node and deletes one file of each of its disks: number `which`, modulo the number of
// files. If `old` is true, the file reverts to its state at SnapshotDisk instead, unless the store
// could not detect that.
void LoseFile(World& world, NodeId node, uint32_t which, bool old);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_DISK_VERBS_H_
