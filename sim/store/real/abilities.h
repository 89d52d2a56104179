// Decides which of the simulator's faults can be injected when the nodes are real processes.
#ifndef PAXOSSTORE_SIM_STORE_REAL_ABILITIES_H_
#define PAXOSSTORE_SIM_STORE_REAL_ABILITIES_H_

#include <paxsim/fault.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim::real {

// The means of fault injection that are available in this run.
struct Means {
  bool network = false;  // true if links between nodes can be cut, slowed and corrupted
  bool disks = false;    // true if each node has a small disk of its own that can be filled
  // True if the LD_PRELOAD library that injects clock and disk faults (machine_faults.h) exists.
  bool preloaded = false;
  bool other_system = false;
  // True if the nodes make system calls without the C library, as Go programs do, so that
  // LD_PRELOAD has no effect on them.
  bool without_libc = false;
  // True if the scenario has the level "nodes". A wiped disk is then an operator's mistake, which
  // the simulator makes only when the cluster can survive it.
  bool whole_nodes = false;
};

// Returns true if the preloaded library (machine_faults.h) injects this kind of fault.
bool IsOfMachine(sim::FaultKind kind);

// Returns why the fault cannot be injected, or an empty string if it can.
std::string_view WhyNot(const sim::Fault& fault, const Means& means);
// Returns how the real fault differs from the simulated one, or an empty string if it does not.
std::string_view HowElse(sim::FaultKind kind);

// Removes the faults that cannot be injected into real nodes from `*plan`. Returns messages for the
// user, such as "not done: sync error: ...", about the removed faults and about those that differ
// from their simulated form.
std::vector<std::string> Adapt(const Means& means, sim::FaultPlan* plan);
// Returns one message for each setting of `scenario`, other than its faults, that a run with real
// nodes ignores or implements differently.
std::vector<std::string> Differences(const sim::Scenario& scenario, const Means& means);

}  // namespace paxosstore::sim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_ABILITIES_H_
