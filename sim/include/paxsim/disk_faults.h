// Functions that disturb or damage all disks of one node. paxsim/sim_disk.h describes the
// effects.
#ifndef PAXSIM_DISK_FAULTS_H_
#define PAXSIM_DISK_FAULTS_H_

#include <paxsim/sim_disk.h>
#include <paxsim/simulation.h>

#include <cstdint>
#include <map>
#include <string>

namespace paxsim {

// Checks the disk model against reality: given the files that a real file system has after a power
// cut, could the simulated disk (sim_disk.h) have left them? `paxsim calibrate` asks this, to show
// that the model is at least as bad as reality.
struct RemainsVerdict {
  std::string impossible;  // why no simulated crash can leave the files; empty if one can
  // How many unsynced pages (and, in `names`, directory operations) the crash kept or lost. Set
  // only if `impossible` is empty.
  PageFates pages;
  NameFates names;
};

// Decides whether Crash() could leave exactly the files `found` (name to content) of `disk` as it
// is now. Pages torn inside a sector are not considered, since block devices write whole sectors.
// Meant for small files, and a dozen unsynced operations on names: it tries every subset of these.
RemainsVerdict JudgeRemains(const DiskModel& disk, const std::map<std::string, std::string>& found);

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

}  // namespace paxsim

#endif  // PAXSIM_DISK_FAULTS_H_
