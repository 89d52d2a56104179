// Injects clock faults and slow or failing disk calls into real nodes. This class controls a
// library that is loaded into each node (preloaded/).
#ifndef PAXOSSTORE_SIM_STORE_REAL_MACHINE_FAULTS_H_
#define PAXOSSTORE_SIM_STORE_REAL_MACHINE_FAULTS_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/runtime/runtime.h"
#include "sim/store/real/node_plan.h"
#include "sim/store/real/preloaded/machine_state.h"

namespace paxosstore::sim::real {

class MachineFaults {
 public:
  // Adds the environment variables that preload the shared library `library` to each plan in
  // `*nodes`. If `library` is empty, no fault has any effect.
  MachineFaults(const std::string& library, std::vector<NodePlan>* nodes);
  ~MachineFaults();
  MachineFaults(const MachineFaults&) = delete;
  MachineFaults& operator=(const MachineFaults&) = delete;

  void SetDrift(NodeId node, int64_t parts_per_million);
  void JumpWall(NodeId node, Duration by) { At(node).wall_ahead += by.ns; }
  void StallDisk(NodeId node, Duration length);
  // Delays each sync of the node by a random time of up to `most`. Zero ends the fault.
  void SlowDisk(NodeId node, Duration most) { At(node).sync_takes_max = most.ns; }
  void FailNextSync(NodeId node) { ++At(node).syncs_to_fail; }
  void SetReadErrors(NodeId node, int64_t percent) { At(node).read_errors = percent; }
  void SetMisreads(NodeId node, int64_t percent) { At(node).misreads = percent; }
  // Returns the total number of syncs that the nodes have done, each since its last start.
  uint64_t CountSyncs() const;
  // Ends all clock drift and disk faults. The clocks keep their offsets.
  void Heal();

 private:
  MachineState& At(NodeId node) { return *states_[node.value() - 1]; }

  std::vector<MachineState*> states_;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_MACHINE_FAULTS_H_
