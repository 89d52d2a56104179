// Plans the faults of a run before it begins. Runs on real nodes (sim/store/real) use the same
// plan.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULT_PLAN_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULT_PLAN_H_

#include <paxsim/fault.h>

#include <cstdint>
#include <map>
#include <string>

#include "sim/store/library.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

class StoreInjector;

// No random fault starts before this time.
inline constexpr Instant kRandomFaultsBegin{Milliseconds(200).ns};

// Returns the scenario's random faults for `seed` together with its fixed faults, in order of time.
// REQUIRES: Scenario::swarm is false (see DrawSwarm).
FaultPlan PlanFaults(const Scenario& scenario, uint64_t seed);

// Returns entries for RunResult::conditions, which are false for the faults that `given` requests
// but that cannot happen. `given` is the scenario before DrawSwarm, `fault_time` is how long the
// faults of the run have lasted, and `injector` has carried them out.
std::map<std::string, bool> FaultConditions(const Scenario& given, Duration fault_time,
                                            const StoreInjector& injector);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULT_PLAN_H_
