// The environment of a run: its nodes, links and disks, and the faults injected into them.
#ifndef PAXOSSTORE_SIM_STORE_REAL_TESTBED_H_
#define PAXOSSTORE_SIM_STORE_REAL_TESTBED_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/real/injector.h"
#include "sim/store/real/machines.h"
#include "sim/store/real/vitals.h"

namespace paxosstore::paxsim::real {

struct TestbedPlan {
  uint64_t seed;
  std::vector<NodePlan> nodes;
  Machines machines;
  LinkTable links;        // used only if the nodes have machines of their own
  std::string preloaded;  // the library of machine_faults.h; "": none
  sim::FaultPlan faults;
};

class Testbed {
 public:
  // The nodes do not run yet.
  explicit Testbed(TestbedPlan plan);
  ~Testbed();
  Testbed(const Testbed&) = delete;
  Testbed& operator=(const Testbed&) = delete;

  // Injects the faults that are due, and restarts nodes that have exited. Call it often.
  void Step(Instant now);
  // Ends all faults, and starts the nodes that are not running.
  void Heal() { injector_.Heal(); }
  // Returns the first member that does not serve reads, or nullopt if all do.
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
  const std::unique_ptr<Links> links_;  // null: the nodes share one network
  Cluster cluster_;
  Disks disks_;
  Injector injector_;
  std::vector<Vitals> vitals_;  // by node, from 0
  Instant looked_at_;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_TESTBED_H_
