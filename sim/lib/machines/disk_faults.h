// Functions that disturb or damage all disks of one node. sim/lib/disk/sim_disk.h describes the
// effects.
#ifndef PAXOSSTORE_SIM_LIB_MACHINES_DISK_FAULTS_H_
#define PAXOSSTORE_SIM_LIB_MACHINES_DISK_FAULTS_H_

#include <cstdint>

#include "sim/lib/machines/simulation.h"

namespace paxosstore::sim {

// Makes each of the next `count` syncs of each of the node's disks lose its last write.
void LoseNextWrites(Simulation& simulation, NodeId node, uint32_t count);
// Makes the last write of each of the next `count` syncs of each disk land in a wrong place.
void MisdirectNextWrites(Simulation& simulation, NodeId node, uint32_t count);
// SetReadErrors makes this percentage of reads fail. SetMisreads makes this percentage return the
// bytes of another location. A percentage of 0 ends the fault.
void SetReadErrors(Simulation& simulation, NodeId node, uint64_t percent);
void SetMisreads(Simulation& simulation, NodeId node, uint64_t percent);
void SetDiskFull(Simulation& simulation, NodeId node, bool full);

// Makes each of the next `count` syncs of each disk lose its last write, even if no later
// data reveals the loss.
void LoseNextTails(Simulation& simulation, NodeId node, uint32_t count);
void LieAboutNextSyncs(Simulation& simulation, NodeId node, uint32_t count);
// Saves the state of the node's disks for RollBackDisk and LoseFile.
void SnapshotDisk(Simulation& simulation, NodeId node);
// Crashes the node and restores its disks to their state at SnapshotDisk.
void RollBackDisk(Simulation& simulation, NodeId node);
// Crashes the node and empties its disks.
void WipeDisk(Simulation& simulation, NodeId node);
// Crashes the node and deletes one file of each of its disks: number `which`, modulo the number of
// files. If `old` is true, the file reverts to its state at SnapshotDisk instead.
void LoseFile(Simulation& simulation, NodeId node, uint32_t which, bool old);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_MACHINES_DISK_FAULTS_H_
