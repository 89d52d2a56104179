#include <paxsim/disk_faults.h>

namespace paxsim {

void LoseNextWrites(Simulation& simulation, NodeId node, uint32_t count) {
  for (Host* host : simulation.hosts(node)) host->disk().LoseNextWrites(count);
}

void MisdirectNextWrites(Simulation& simulation, NodeId node, uint32_t count) {
  for (Host* host : simulation.hosts(node)) host->disk().MisdirectNextWrites(count);
}

void SetReadErrors(Simulation& simulation, NodeId node, uint64_t percent) {
  for (Host* host : simulation.hosts(node)) {
    DiskOptions options = host->disk().options();
    options.read_errors = {percent, 100};
    host->disk().set_options(options);
  }
}

void SetMisreads(Simulation& simulation, NodeId node, uint64_t percent) {
  for (Host* host : simulation.hosts(node)) {
    DiskOptions options = host->disk().options();
    options.misreads = {percent, 100};
    host->disk().set_options(options);
  }
}

void SetDiskFull(Simulation& simulation, NodeId node, bool full) {
  for (Host* host : simulation.hosts(node)) host->disk().SetFull(full);
}

void LoseNextTails(Simulation& simulation, NodeId node, uint32_t count) {
  for (Host* host : simulation.hosts(node)) host->disk().LoseNextTails(count);
}

void LieAboutNextSyncs(Simulation& simulation, NodeId node, uint32_t count) {
  for (Host* host : simulation.hosts(node)) host->disk().LieAboutNextSyncs(count);
}

void SnapshotDisk(Simulation& simulation, NodeId node) {
  for (Host* host : simulation.hosts(node)) host->disk().TakeSnapshot();
}

void RollBackDisk(Simulation& simulation, NodeId node) {
  simulation.Crash(node);
  for (Host* host : simulation.hosts(node)) host->RollBackDisk();
}

void WipeDisk(Simulation& simulation, NodeId node) {
  simulation.Crash(node);
  for (Host* host : simulation.hosts(node)) host->WipeDisk();
}

void LoseFile(Simulation& simulation, NodeId node, uint32_t which, bool old) {
  simulation.Crash(node);
  for (Host* host : simulation.hosts(node)) host->LoseFile(which, old);
}

}  // namespace paxsim
