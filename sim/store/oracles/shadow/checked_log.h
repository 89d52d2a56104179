// Oracle "the log returns what it was given": an EntryStore that forwards every call to a real one,
// and compares states, earlier entries and listings with the shadow, a simple model of the log
// (log_shadow.h).
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_LOG_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_LOG_H_

#include <functional>
#include <memory>
#include <string_view>

#include "core/paxoslog/entry_store.h"
#include "sim/store/oracles/shadow/log_shadow.h"
#include "sim/store/oracles/shadow/shadow_context.h"

namespace paxosstore::sim {

// Returns a wrapper that checks every answer of `store` against the model `shadow`. `store` must
// have just been opened: this call loads every object, and checks that a crash could have left it
// in that state. `on_release` is called before each Release. All pointers must outlive the result.
std::unique_ptr<EntryStore> NewCheckedLog(
    EntryStore* store, LogShadow* shadow, const ShadowContext* context,
    std::function<void(std::string_view object, EntryId upto)> on_release);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_CHECKED_LOG_H_
