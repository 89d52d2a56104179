// Storage engine options for simulated runs.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_SMALL_ENGINES_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_SMALL_ENGINES_H_

#include "storage/engines/engine_options.h"

namespace paxosstore::sim {

// Returns options with such small buffers and files that the engines flush, merge and compact
// within a run. All three kinds of engine are used; the name of an object selects its engine.
storage::EngineOptions SmallEngines();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_SMALL_ENGINES_H_
