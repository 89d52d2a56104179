// Injects disk faults by changing the data directories of the nodes.
#ifndef PAXOSSTORE_SIM_STORE_REAL_DISKS_H_
#define PAXOSSTORE_SIM_STORE_REAL_DISKS_H_

#include <paxsim/sim_random.h>

#include <cstdint>
#include <filesystem>

#include "sim/store/library.h"
#include "sim/store/real/cluster.h"

namespace paxosstore::sim::real {

class Disks {
 public:
  // Creates an injector for the disks of `cluster`, which must outlive it. `seed` determines which
  // bits are flipped.
  Disks(Cluster* cluster, uint64_t seed)
      : cluster_(cluster), random_(sim::SubSeed(seed, "folders"), nullptr) {}

  // Fills the node's disk with a ballast file. REQUIRES: the node has a disk of its own.
  void Fill(NodeId node);
  // Removes the ballast file that Fill wrote.
  void Free(NodeId node);
  // Flips up to `bits` random bits in one file of the node. Recently written files are spared,
  // because damage to the newest writes cannot be distinguished from a torn write.
  void Rot(NodeId node, uint64_t bits);
  void Snapshot(NodeId node);

  // Kills the node and restores its data directory from the last Snapshot, if there is one.
  void RollBack(NodeId node);
  // Kills the node and deletes its data directory.
  void Wipe(NodeId node);
  // Kills the node and deletes one of its files, which `which` selects.
  void LoseFile(NodeId node, uint64_t which);
  // Kills the node and restores one file, which `which` selects, to its state at the last Snapshot.
  // Log files are never selected.
  void ReturnOldFile(NodeId node, uint64_t which);

 private:
  using Path = std::filesystem::path;

  Path Store(NodeId node) const { return Path(cluster_->plan(node).data) / "store"; }
  Path Ballast(NodeId node) const { return Path(cluster_->plan(node).data) / "ballast"; }
  Path Copy(NodeId node) const { return Path(cluster_->plan(node).folder) / "snapshot"; }

  Cluster* const cluster_;
  sim::RandomStream random_;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_DISKS_H_
