// The faults of a run, drawn before it begins. Real nodes (sim/store/real) get the same ones.
#ifndef PAXOSSTORE_SIM_RUN_FAULT_PLAN_H_
#define PAXOSSTORE_SIM_RUN_FAULT_PLAN_H_

#include <cstdint>

#include "sim/faults/fault.h"
#include "sim/run/scenario.h"

namespace paxosstore::sim {

// Returns the random faults and the events of the scenario, in order of time. REQUIRES: the
// scenario is not a swarm.
FaultPlan PlanFaults(const Scenario& scenario, uint64_t seed);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_FAULT_PLAN_H_
