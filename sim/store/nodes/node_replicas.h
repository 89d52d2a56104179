// Shows the shards of whole nodes to the oracles of sim/store/oracles. It taps the messages,
// requests and stores of each process, and decodes the disks. It adds no event and no draw to a
// run.
#ifndef PAXOSSTORE_SIM_STORE_NODES_NODE_REPLICAS_H_
#define PAXOSSTORE_SIM_STORE_NODES_NODE_REPLICAS_H_

#include <paxsim/computer.h>

#include <map>
#include <memory>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {

class NodeCluster;

class NodeReplicas final : public ObservedCluster {
 public:
  // The role that the processes of a machine have in the cluster.
  enum class Role : uint8_t {
    // The processes are the node with the machine's id. This is the default for the machines of
    // nodes.
    kMember,
    // The processes are not observed, because no member may talk to them. This is the default for
    // other machines. The data that a member had before counts as set aside.
    kStranger,
    // The processes duplicate a member. The ledger has one platter for each node, so if any node
    // accepts such a process, the objects on which it votes are exempt. So are all events until the
    // operator's disturbance ends.
    kTwin,
  };

  // `cluster` must outlive this object, and this object must outlive all processes of nodes.
  NodeReplicas(NodeCluster* cluster, const WorldOptions& options);
  ~NodeReplicas() override;
  // Begins to observe. REQUIRES: the machines of the nodes exist.
  void Begin();

  // Returns the tap for a process that starts on `machine` now, or null.
  ShardTap* TapOf(NodeId machine);
  // Sets the role of `machine`. REQUIRES, also for BeforeReplacing: the machine runs no node.
  void SetRole(NodeId machine, Role role);
  // Call this before the operator replaces the data directory of `machine` by `data`.
  void BeforeReplacing(NodeId machine, const FileTree& data);

  // NodeCluster calls these functions to report its events.
  void OnNodeChange(NodeId node, NodeChange change);
  void OnStopBegun(NodeId node);
  void OnEventEnded();
  using ObservedCluster::ObserveClockFault;

  Instant Now() const override;
  bool Serves(NodeId node) const override;
  uint64_t Underway(const Hop& hop) override;
  Instant ConnectedFrom(NodeId node) override;

 private:
  class Folder;
  class Link;
  struct Machine;

  Machine& MachineOf(NodeId id);

  NodeCluster& cluster_;
  std::map<NodeId, std::unique_ptr<Machine>> machines_;
  Instant next_tick_;
  bool is_operator_disturbing_ = false;
  bool has_accepted_twin_ = false;  // during the current disturbance
  std::vector<Folder*> active_;  // the replicas that have had a message or a request in this event
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_NODE_REPLICAS_H_
