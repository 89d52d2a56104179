// Functions that damage the disks of one node and know the store's files.
// paxsim/disk_faults.h has the general ones.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_DISK_VERBS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_DISK_VERBS_H_

#include <paxsim/disk_faults.h>

#include <cstdint>

#include "sim/store/library.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

// Calls `fn(host)` for each shard of the node.
template <typename Fn>
void ForEachHost(World& world, NodeId node, Fn fn) {
  for (const ShardId shard : world.shards()) fn(world.host(node, shard));
}

// Flips `bits` bits in a log write of one shard of the node. It picks a write that a later one
// confirms as durable, so the damage is detectable. Returns false if there is none yet.
bool RotDisk(World& world, NodeId node, uint32_t bits);
// Flips `bits` bits in files of one shard other than its log, such as those of its storage engines.
// Returns false if there is no such file.
bool RotBesideLog(World& world, NodeId node, uint32_t bits);
// Crashes the node, and removes this file from each of its disks.
void RemoveFile(World& world, NodeId node, std::string_view name);
// Crashes the node and restores its disks to their state at SnapshotDisk, without notifying the
// store.
void ReturnOldDisk(World& world, NodeId node);
// Crashes the node and replaces its machine by one with empty disks. The old disks are kept for
// ReturnOldMachine.
void ReplaceMachine(World& world, NodeId node);
// Crashes the node and gives it back the disks that the last ReplaceMachine took away, without
// notifying the store. The disks of the replacement are discarded. If no machine was replaced, the
// node only crashes.
void ReturnOldMachine(World& world, NodeId node);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_DISK_VERBS_H_
