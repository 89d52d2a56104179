// What the runs of the store count, for the report of a campaign.
#ifndef PAXOSSTORE_SIM_STORE_RUN_SUBJECT_STORE_CATALOGUE_H_
#define PAXOSSTORE_SIM_STORE_RUN_SUBJECT_STORE_CATALOGUE_H_

#include <paxsim/catalogue.h>

#include "sim/store/library.h"

namespace paxosstore::sim {

// Returns the store's catalogue without its canaries, which sim/store/run/bugs/canary_bugs.h adds.
Catalogue StoreCatalogue();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_SUBJECT_STORE_CATALOGUE_H_
