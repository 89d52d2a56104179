// Adds and removes nodes, and moves slots, by running the paxosctl that lies next to the nodes'
// binary.
#ifndef PAXOSSTORE_SIM_STORE_REAL_OPERATOR_H_
#define PAXOSSTORE_SIM_STORE_REAL_OPERATOR_H_

#include <paxsim/fault.h>

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/real/cluster.h"
#include "sim/store/real/process.h"
#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim::real {

class Operator {
 public:
  explicit Operator(const Cluster* cluster);

  // Queues a membership change or a move of slots. Changes run in order, and each is retried until
  // it succeeds or is refused. REQUIRES: change.kind is kAddMember, kRemoveMember or kMoveSlots.
  void Order(const sim::Fault& change) { orders_.push_back(change); }
  // Starts paxosctl for the next change, or checks whether it has exited. Call it often.
  void Tick();

  bool idle() const { return orders_.empty(); }
  const std::vector<NodeId>& members() const { return members_; }
  // Returns the path of the file with the output of paxosctl.
  std::string log() const { return cluster_->plan(NodeId(1)).folder + "/../paxosctl.log"; }

 private:
  std::vector<NodeId> ReceiversOf(const sim::Fault& move) const;
  bool NeedsRemoved(const sim::Fault& order) const;
  void Begin();

  const Cluster* const cluster_;
  std::vector<NodeId> members_, removed_;
  std::deque<sim::Fault> orders_;
  std::unique_ptr<Process> paxosctl_;
  uint64_t attempts_ = 0;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_OPERATOR_H_
