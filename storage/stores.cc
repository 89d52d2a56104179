#include "storage/stores.h"

#include <utility>

#include "core/base/status_macros.h"
#include "storage/bitcask/bitcask_engine.h"
#include "storage/entries/log_entry_store.h"
#include "storage/lsm/lsm_engine.h"
#include "storage/main_delta/main_delta_engine.h"

namespace paxosstore::storage {
namespace {

// Each engine has hooks of its own, which lead to the same ones.
EngineHooks Share(const std::shared_ptr<EngineHooks>& hooks, EntryStore* entries) {
  EngineHooks shared;
  shared.on_durable = [hooks](std::string_view object, EntryId entry) {
    if (hooks->on_durable) hooks->on_durable(object, entry);
  };
  shared.on_failure = [hooks](absl::Status status) {
    if (hooks->on_failure) hooks->on_failure(std::move(status));
  };
  shared.barrier = [entries](Done ready) { entries->Barrier(std::move(ready)); };
  return shared;
}

}  // namespace

absl::StatusOr<Stores> OpenStores(Disk* disk, Executor* executor, const StoreOptions& options,
                                  const EngineOptions& engine_options, EngineHooks hooks,
                                  Done opened) {
  auto shared = std::make_shared<EngineHooks>(std::move(hooks));
  Stores stores;
  // Nothing is written before all has been opened: an opening that fails leaves the disk as it was.
  ASSIGN_OR_RETURN(std::unique_ptr<LogEntryStore> entries,
                   LogEntryStore::Recover(disk, executor, options));
  ASSIGN_OR_RETURN(auto bitcask, BitcaskEngine::Open(disk, executor, engine_options.bitcask,
                                                     Share(shared, entries.get())));
  ASSIGN_OR_RETURN(
      auto lsm, LsmEngine::Open(disk, executor, engine_options.lsm, Share(shared, entries.get())));
  ASSIGN_OR_RETURN(auto main_delta, MainDeltaEngine::Open(disk, executor, engine_options.main_delta,
                                                          Share(shared, entries.get())));
  const auto for_each = [bitcask = bitcask.get(), lsm = lsm.get(),
                         main_delta = main_delta.get()](auto act) {
    act(bitcask);
    act(lsm);
    act(main_delta);
  };
  entries->set_on_short_of_room([for_each](bool is_short) {
    for_each([is_short](auto* engine) { engine->SetShortOfRoom(is_short); });
  });
  entries->Start([for_each, opened = std::move(opened)](absl::Status status) mutable {
    if (status.ok()) for_each([](auto* engine) { engine->Start(); });
    std::move(opened)(std::move(status));
  });
  stores.entries = std::move(entries);
  stores.engine = std::make_unique<EngineSet>(
      EngineSet::Engines{std::move(bitcask), std::move(lsm), std::move(main_delta)},
      engine_options.rules, engine_options.otherwise);
  return stores;
}

}  // namespace paxosstore::storage
