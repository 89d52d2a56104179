// The environment of a run: its nodes, links and disks, and the faults injected into them.
#ifndef PAXOSSTORE_SIM_STORE_REAL_TESTBED_H_
#define PAXOSSTORE_SIM_STORE_REAL_TESTBED_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/real/injector.h"
#include "sim/store/real/machines.h"
#include "sim/store/real/run.h"
#include "sim/store/real/vitals.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim::real {

struct TestbedPlan {
  uint64_t seed;
  std::vector<NodePlan> nodes;
  Machines machines;
  // The latency and loss of the links. It is used only if the nodes have their own network
  // namespaces.
  LinkTable links;
  // The path of the LD_PRELOAD library that injects clock and disk faults, or empty for none.
  std::string preloaded;
  sim::FaultPlan faults;
};

class Testbed {
 public:
  // Sets up the links and the fault injection that `plan` describes, without starting the nodes.
  explicit Testbed(TestbedPlan plan);
  ~Testbed();
  Testbed(const Testbed&) = delete;
  Testbed& operator=(const Testbed&) = delete;

  // Injects the faults that are due, and restarts nodes that have exited. Call it often.
  void Step(Instant now);
  // Ends all faults, and starts the nodes that are not running.
  void Heal() { injector_.Heal(); }
  // Sends a read to each member node. Returns the first one that fails it, or nullopt if none does.
  std::optional<NodeId> FindSilent() const;
  std::vector<Address> Addresses(const std::vector<NodeId>& nodes) const;

  Cluster& cluster() { return cluster_; }
  const Injector& injector() const { return injector_; }
  // Returns the packet counters. They are zero if the nodes share one network.
  sim::LinkCounters links() const;
  // Returns the number of syncs of all nodes since their last start.
  uint64_t CountSyncs() const { return machine_faults_.CountSyncs(); }
  const std::vector<Vitals>& vitals() const { return vitals_; }

 private:
  const Machines machines_;
  MachineFaults machine_faults_;
  const std::unique_ptr<Links> links_;  // the packet forwarder; null if the nodes share one network
  Cluster cluster_;
  Disks disks_;
  Injector injector_;
  std::vector<Vitals> vitals_;  // the peak resource usage of each node, indexed by node id - 1
  Instant looked_at_;
};

// Sets up the network, directories and fault plan for running `scenario` with real nodes, without
// starting them. Prints the parts of the scenario that are skipped or differ from the simulator.
// REQUIRES: this process has only one thread.
absl::StatusOr<std::unique_ptr<Testbed>> PrepareTestbed(const sim::Scenario& scenario,
                                                        uint64_t seed, const RealOptions& options);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_TESTBED_H_
