// Injects disk faults by changing the data directories of the nodes.
#ifndef PAXOSSTORE_SIM_STORE_REAL_DISKS_H_
#define PAXOSSTORE_SIM_STORE_REAL_DISKS_H_

#include <cstdint>
#include <filesystem>

#include "sim/kernel/sim_random.h"
#include "sim/store/real/cluster.h"

namespace paxosstore::paxsim::real {

class Disks {
 public:
  // `cluster` must outlive this.
  Disks(Cluster* cluster, uint64_t seed)
      : cluster_(cluster), random_(sim::SubSeed(seed, "folders"), nullptr) {}

  // REQUIRES for Fill: the node has a disk of its own.
  void Fill(NodeId node);
  void Free(NodeId node);
  // Flips bits in one file that the node has not written recently, because damage to the newest
  // writes cannot be distinguished from a torn write.
  void Rot(NodeId node, uint64_t bits);
  void Snapshot(NodeId node);

  // The following methods kill the node first. `which` selects the file.
  void RollBack(NodeId node);
  void Wipe(NodeId node);
  void LoseFile(NodeId node, uint64_t which);
  // Restores one file to its state at the last Snapshot.
  void ReturnOldFile(NodeId node, uint64_t which);

 private:
  using Path = std::filesystem::path;

  Path Store(NodeId node) const { return Path(cluster_->plan(node).data) / "store"; }
  Path Ballast(NodeId node) const { return Path(cluster_->plan(node).data) / "ballast"; }
  Path Copy(NodeId node) const { return Path(cluster_->plan(node).folder) / "snapshot"; }

  Cluster* const cluster_;
  sim::RandomStream random_;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_DISKS_H_
