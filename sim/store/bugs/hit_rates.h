// Selects the canaries: the planted bugs that at least half of the swarm's runs find.
#ifndef PAXOSSTORE_SIM_STORE_BUGS_HIT_RATES_H_
#define PAXOSSTORE_SIM_STORE_BUGS_HIT_RATES_H_

#include <vector>

#include "absl/status/status.h"
#include "core/base/planted_bug.h"
#include "sim/campaign/named_scenario.h"
#include "sim/store/bugs/table.h"

namespace paxosstore::paxsim {

// Sets BugRow::hits of each bug by runs of `scenario`, in `jobs` processes. It becomes 0 for a bug
// that is found too seldom, or that crashes or hangs a run. REQUIRES:
// sim::PlantedBugsAreCompiledIn().
absl::Status MeasureHitRates(const NamedScenario& scenario, const std::vector<PlantedBug>& bugs,
                             uint32_t jobs, BugTable* table);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_STORE_BUGS_HIT_RATES_H_
