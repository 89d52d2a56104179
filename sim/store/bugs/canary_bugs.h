// The planted bugs that campaigns use as canaries, from the table that is compiled in.
#ifndef PAXOSSTORE_SIM_STORE_BUGS_CANARY_BUGS_H_
#define PAXOSSTORE_SIM_STORE_BUGS_CANARY_BUGS_H_

#include <vector>

#include "sim/campaign/canary.h"

namespace paxosstore::paxsim {

// Returns the bugs that have a measured hit rate, in the order of the catalogue.
std::vector<CanaryBug> CanaryBugs();

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_STORE_BUGS_CANARY_BUGS_H_
