// Decides how the nodes of a run are separated, and which parts of the scenario are possible here.
#ifndef PAXOSSTORE_SIM_STORE_REAL_PREPARATION_H_
#define PAXOSSTORE_SIM_STORE_REAL_PREPARATION_H_

#include <cstdint>
#include <memory>

#include "absl/status/statusor.h"
#include "sim/store/real/run.h"
#include "sim/store/real/testbed.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::paxsim::real {

// Sets up the network, directories and fault plan for running `scenario` with real nodes, without
// starting them. Prints the parts of the scenario that are skipped or differ from the simulator.
// REQUIRES: this process has only one thread.
absl::StatusOr<std::unique_ptr<Testbed>> PrepareTestbed(const sim::Scenario& scenario,
                                                        uint64_t seed, const RealOptions& options);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_PREPARATION_H_
