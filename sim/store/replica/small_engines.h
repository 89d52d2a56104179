// Storage engines that are so small that they flush, merge and compact within a run. All three are
// in use; the name of an object selects its engine.
#ifndef PAXOSSTORE_SIM_STORE_REPLICA_SMALL_ENGINES_H_
#define PAXOSSTORE_SIM_STORE_REPLICA_SMALL_ENGINES_H_

#include "storage/engines/engine_options.h"

namespace paxosstore::sim {

storage::EngineOptions SmallEngines();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_REPLICA_SMALL_ENGINES_H_
