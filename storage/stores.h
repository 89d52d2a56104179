// Opens everything that a shard keeps on its disk: the log of all objects, and the engines that
// hold elements. The node and the simulator both use this.
#ifndef PAXOSSTORE_STORAGE_STORES_H_
#define PAXOSSTORE_STORAGE_STORES_H_

#include <memory>

#include "absl/status/statusor.h"
#include "core/paxoslog/entry_store.h"
#include "core/runtime/runtime.h"
#include "storage/engines/engine_options.h"
#include "storage/engines/engine_set.h"
#include "storage/options.h"

namespace paxosstore::storage {

struct Stores {
  std::unique_ptr<EntryStore> entries;
  std::unique_ptr<EngineSet> engine;  // destroyed first, because it asks `entries` what is durable
};

// As storage::Open, for both. Sets the barrier in `hooks`, so that an engine's disk is never ahead
// of the log's. A damaged engine is not an error: it discards what it cannot read.
[[nodiscard]] absl::StatusOr<Stores> OpenStores(Disk* disk, Executor* executor,
                                                const StoreOptions& options,
                                                const EngineOptions& engines, EngineHooks hooks,
                                                Done opened);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_STORES_H_
