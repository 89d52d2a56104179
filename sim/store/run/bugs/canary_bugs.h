// The canaries of a campaign: planted bugs that it switches on in a few runs to verify that it
// still finds bugs. They come from the compiled-in bug table.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_CANARY_BUGS_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_CANARY_BUGS_H_

#include <paxsim/catalogue.h>

#include <vector>

#include "sim/store/library.h"
#include "sim/store/run/bugs/canary.h"

namespace paxosstore::sim {

// Returns the planted bugs that campaigns use as a self-test (canaries): those with a measured
// detection rate, in the order of planted_bugs.def.
std::vector<CanaryBug> CanaryBugs();
// Returns the same bugs for Catalogue::canaries.
std::vector<sim::Catalogue::Bug> CanaryCatalogue();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_CANARY_BUGS_H_
