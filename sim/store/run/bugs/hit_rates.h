// Selects the canaries, with which a campaign tests itself: the planted bugs that at least half of
// the runs of a randomized (swarm) scenario find.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_HIT_RATES_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_HIT_RATES_H_

#include <vector>

#include "absl/status/status.h"
#include "core/base/planted_bug.h"
#include "sim/store/run/bugs/table.h"
#include "sim/store/run/subject/named_scenario.h"

namespace paxosstore::sim {

// Measures how many runs of `scenario` find each of `bugs`, using `jobs` processes, and stores the
// count in BugRow::hits. The count is 0 for a bug that fewer than half of the runs find, or that
// crashes or hangs a run. REQUIRES: sim::PlantedBugsAreCompiledIn().
absl::Status MeasureHitRates(const NamedScenario& scenario, const std::vector<PlantedBug>& bugs,
                             uint32_t jobs, BugTable* table);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_HIT_RATES_H_
