// What property-based campaigns draw: fault schedules and workloads that the store promises to
// bear, as values that RapidCheck can make smaller. A failing schedule loses its faults one by one
// until each that is left is needed.
#ifndef PAXOSSTORE_TESTS_SIM_STORE_PROPERTIES_GENERATORS_H_
#define PAXOSSTORE_TESTS_SIM_STORE_PROPERTIES_GENERATORS_H_

#include <paxsim/generators.h>
#include <rapidcheck.h>

#include <ostream>

#include "sim/store/library.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

// Found by RapidCheck, to print a counterexample.
void showValue(const WorkloadSpec& spec, std::ostream& out);

inline constexpr uint32_t kPropertyNodes = 3;

// Returns the faults that the store must tolerate. None of them damages stored data.
FaultSpace ToleratedFaults();
// Generates a plan of such faults that start within `length`.
rc::Gen<FaultPlan> AnyPlan(Duration length);
// A few clients on a few objects; smaller is fewer of both, and longer pauses.
rc::Gen<WorkloadSpec> AnyWorkload();

// A short run of that plan under that workload.
Scenario MakeScenario(const FaultPlan& plan, const WorkloadSpec& workload, Duration length);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_STORE_PROPERTIES_GENERATORS_H_
