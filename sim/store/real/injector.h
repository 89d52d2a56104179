// Executes a fault plan on processes, links and data directories.
#ifndef PAXOSSTORE_SIM_STORE_REAL_INJECTOR_H_
#define PAXOSSTORE_SIM_STORE_REAL_INJECTOR_H_

#include <paxsim/counts.h>
#include <paxsim/injector.h>

#include <optional>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/real/cluster.h"
#include "sim/store/real/disks.h"
#include "sim/store/real/links.h"
#include "sim/store/real/machine_faults.h"
#include "sim/store/real/operator.h"

namespace paxosstore::sim::real {

// The components into which faults are injected.
struct Targets {
  Cluster* cluster;
  Disks* disks;
  MachineFaults* machines;
  Links* links;  // null if the nodes share one network, so that links cannot be faulted
};

class Injector {
 public:
  // Creates an injector that applies `plan` to `targets`. REQUIRES: the plan is sorted by time and
  // has only supported faults (abilities.h).
  Injector(const Targets& targets, sim::FaultPlan plan);

  // Injects the faults that are due.
  void Tick(Instant now);
  // Drops the rest of the plan and ends all faults.
  void Heal();

  const sim::Counts& counts() const { return counts_; }
  // Returns the faults injected so far, with their actual times.
  const sim::FaultPlan& done() const { return done_; }
  const Operator& changes() const { return operator_; }

 private:
  void Apply(const sim::Fault& fault, Instant now);
  // Each of these injects `fault` and returns true if the fault targets a process, a disk or a
  // machine respectively. Otherwise it returns false.
  bool ApplyToProcess(const sim::Fault& fault, Instant now);
  bool ApplyToDisk(const sim::Fault& fault);
  bool ApplyToMachine(const sim::Fault& fault);
  void ApplyToLinks(const sim::Fault& fault);
  void Start(NodeId node, Instant now);

  Cluster* const cluster_;
  Disks* const disks_;
  MachineFaults* const machines_;
  Links* const links_;
  Operator operator_{cluster_};
  sim::FaultPlan plan_;
  size_t next_ = 0;
  // Indexed by node id: if set, the node is killed this long after its next start.
  std::vector<std::optional<Duration>> dies_after_start_;
  sim::Counts counts_;
  sim::FaultPlan done_;
};

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_INJECTOR_H_
