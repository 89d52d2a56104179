// What has been done to a simulated cluster of whole nodes: which nodes are members, and since when
// it has been free of faults and of planned operations. Oracles read it through ClusterFacts.
#ifndef PAXOSSTORE_SIM_STORE_NODES_CLUSTER_STATUS_H_
#define PAXOSSTORE_SIM_STORE_NODES_CLUSTER_STATUS_H_

#include <paxsim/counts.h>
#include <paxsim/simulation.h>

#include <set>
#include <string>
#include <vector>

#include "sim/store/clients/cluster_facts.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

class ClusterStatus final : public ClusterFacts {
 public:
  // The cluster starts without members, and disturbed. The pointers must outlive this object.
  ClusterStatus(Simulation* simulation, const ServerSettings* settings)
      : simulation_(simulation), settings_(settings) {}

  // Returns the nodes that are certainly members, and that no operator is removing.
  const std::set<NodeId>& settled_members() const { return settled_; }
  void SetSettled(NodeId node, bool settled);
  // Records that a fault begins. The cluster counts as disturbed until EndDisturbance.
  void DisturbByFault() { ++faults_, free_of_faults_since_.reset(); }
  // Like DisturbByFault, for an action of the operator. The oracles do not know which nodes it
  // affects, so they judge no gaps meanwhile.
  void Disturb() { DisturbByFault(), is_disturbed_by_operator_ = true; }
  bool is_disturbed_by_operator() const { return is_disturbed_by_operator_; }
  void EndDisturbance();
  // Returns how often the cluster has been disturbed.
  uint64_t faults() const { return faults_; }
  // Record that a planned stop or a change of members or slots begins and ends. Calls may nest.
  void BeginPlanned() { ++planned_; }
  void EndPlanned();
  // Records that the clock of a node is wrong from now on.
  void DisturbClocks() { clocks_are_right_ = false; }
  // Records that the operator has carried the procedure or mistake `name` through to its end.
  void CountCompleted(const std::string& name) { ++completed_[name]; }
  const Counts& completed() const { return completed_; }

  Instant Now() const override { return simulation_->now(); }
  const std::vector<NodeId>& Nodes() const override { return simulation_->nodes(); }
  Endpoint AddressOf(NodeId node) const override;
  const ServerSettings& settings() const override { return *settings_; }
  bool IsSettledMember(NodeId node) const override { return settled_.contains(node); }
  bool FaultFreeSince(Instant since) const override;
  bool QuietSince(Instant since) const override;
  std::optional<Duration> ClockErrorMax() const override;
  WallTime WallAt(Instant time) const override;

 private:
  Simulation* const simulation_;
  const ServerSettings* const settings_;
  std::set<NodeId> settled_;
  uint64_t faults_ = 0;
  bool is_disturbed_by_operator_ = false;
  std::optional<Instant> free_of_faults_since_;
  uint32_t planned_ = 0;  // the number of planned operations in progress
  Instant planned_until_;
  bool clocks_are_right_ = true;
  Counts completed_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_CLUSTER_STATUS_H_
