// Decides which of the simulator's faults can be injected when the nodes are real processes.
#ifndef PAXOSSTORE_SIM_STORE_REAL_ABILITIES_H_
#define PAXOSSTORE_SIM_STORE_REAL_ABILITIES_H_

#include <string>
#include <string_view>
#include <vector>

#include "sim/faults/fault.h"
#include "sim/run/scenario.h"

namespace paxosstore::paxsim::real {

// The means of fault injection that are available in this run.
struct Means {
  bool network = false;    // links between the nodes can be cut, slowed, damaged
  bool disks = false;      // each node has a small disk of its own, which can be filled
  bool preloaded = false;  // the library of machine_faults.h is there
  bool other_system = false;
  bool without_libc = false;  // the nodes call the kernel themselves, as Go programs do
};

// Returns true if the preloaded library (machine_faults.h) injects this kind of fault.
bool IsOfMachine(sim::FaultKind kind);

// Returns why the fault cannot be injected, or an empty string if it can.
std::string_view WhyNot(const sim::Fault& fault, const Means& means);
// Returns how the real fault differs from the simulated one, or an empty string if it does not.
std::string_view HowElse(sim::FaultKind kind);

// Removes the faults that cannot be injected from the plan. Returns the removed and the differing
// faults, one line for each reason: "not done: sync error: ...".
std::vector<std::string> Adapt(const Means& means, sim::FaultPlan* plan);
// Returns such lines for the rest of the scenario, so that no setting is skipped silently.
std::vector<std::string> Differences(const sim::Scenario& scenario, const Means& means);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_ABILITIES_H_
