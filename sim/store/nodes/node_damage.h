// Damages the disks of whole nodes, within what the store promises to repair: only the folders of
// shards are hit, on a minority of the members, and in ways that a node can detect or is told of.
#ifndef PAXOSSTORE_SIM_STORE_NODES_NODE_DAMAGE_H_
#define PAXOSSTORE_SIM_STORE_NODES_NODE_DAMAGE_H_

#include <paxsim/fault.h>
#include <paxsim/observers.h>

#include <set>
#include <string>
#include <vector>

#include "sim/store/library.h"

namespace paxosstore::sim {

class NodeCluster;

class NodeDamage {
 public:
  // `cluster` must outlive this object.
  explicit NodeDamage(NodeCluster* cluster) : cluster_(cluster) {}

  // Returns true if the disk of `node` may be damaged now. From then on the node counts as damaged,
  // and no procedure or mistake destroys data (NodeCluster::ClaimDataLoss).
  bool Claim(NodeId node);
  // Makes all later claims fail. This is for a mistake that destroys data without a claim.
  void Forbid() { is_forbidden_ = true; }

  // These functions carry out kBitRot, kRollBackDisk, and kLoseFile or kOldFile. REQUIRES:
  // Fault::node is claimed.
  void Rot(const Fault& fault);
  void RollBack(const Fault& fault);
  void LoseFile(const Fault& fault);

  // Returns true if `node` has to start with --disk-restored.
  bool IsRestored(NodeId node) const { return restored_.contains(node); }
  void OnNodeChange(NodeId node, NodeChange change);

 private:
  // Returns the names of the shards' folders on a node's disk.
  std::vector<std::string> Folders() const;

  NodeCluster* const cluster_;
  bool is_forbidden_ = false;
  std::set<NodeId> damaged_;
  std::set<NodeId> restored_;  // The nodes that have not served since a rollback.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_NODE_DAMAGE_H_
