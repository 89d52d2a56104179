// Plans the faults of a run before it begins. Runs on real nodes (sim/store/real) use the same
// plan.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULT_PLAN_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULT_PLAN_H_

#include <cstdint>

#include "sim/lib/faults/fault.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

// Returns the scenario's random faults for `seed` together with its fixed faults, in order of time.
// REQUIRES: Scenario::swarm is false (see DrawSwarm).
FaultPlan PlanFaults(const Scenario& scenario, uint64_t seed);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULT_PLAN_H_
