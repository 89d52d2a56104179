// The three engines of a shard without its log, as the probes open them.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_PROBE_PROBED_ENGINES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_PROBE_PROBED_ENGINES_H_

#include <functional>
#include <memory>
#include <utility>

#include "core/base/status_macros.h"
#include "storage/bitcask/bitcask_engine.h"
#include "storage/engines/engine_options.h"
#include "storage/engines/engine_set.h"
#include "storage/lsm/lsm_engine.h"
#include "storage/main_delta/main_delta_engine.h"

namespace paxosstore::sim {

// Engines that run more events than this without any request are assumed to loop forever.
inline constexpr uint64_t kEventsUntilIdleMax = 1'000'000;

// Opens the engines, but does not start them. `hooks` makes the hooks of each engine.
inline absl::StatusOr<std::unique_ptr<storage::EngineSet>> OpenEngines(
    Disk* disk, Executor* executor, const storage::EngineOptions& options,
    const std::function<EngineHooks()>& hooks = [] { return EngineHooks(); }) {
  ASSIGN_OR_RETURN(auto bitcask,
                   storage::BitcaskEngine::Open(disk, executor, options.bitcask, hooks()));
  ASSIGN_OR_RETURN(auto lsm, storage::LsmEngine::Open(disk, executor, options.lsm, hooks()));
  ASSIGN_OR_RETURN(auto main_delta,
                   storage::MainDeltaEngine::Open(disk, executor, options.main_delta, hooks()));
  return std::make_unique<storage::EngineSet>(
      storage::EngineSet::Engines{std::move(bitcask), std::move(lsm), std::move(main_delta)},
      options.rules, options.otherwise);
}

// Calls `act` with each engine of `set` as its own type. REQUIRES: OpenEngines has made `set`.
void ForEachEngine(storage::EngineSet& set, const auto& act) {
  act(static_cast<storage::BitcaskEngine&>(set.engine(storage::EngineKind::kBitcask)));
  act(static_cast<storage::LsmEngine&>(set.engine(storage::EngineKind::kLsm)));
  act(static_cast<storage::MainDeltaEngine&>(set.engine(storage::EngineKind::kMainDelta)));
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_PROBE_PROBED_ENGINES_H_
