// Checks the fingerprints that a store keeps as it writes. This file computes them from scratch,
// with its own implementation of the hash that storage/FORMAT.md specifies.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_RANGE_SUMMARIES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_RANGE_SUMMARIES_H_

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/paxoslog/entry_store.h"

namespace paxosstore::sim {

using RecordedStates = std::vector<std::pair<std::string_view, const LogState*>>;

// Describes the first fingerprint, summary of a range or list of unsettled objects that does not
// follow from `states`, which are those of all objects that have a record in `store`. The store may
// lack the fingerprint of an object if it counts that object as unknown.
std::optional<std::string> FindWrongRange(const StoredObjects& store, const RecordedStates& states);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_RANGE_SUMMARIES_H_
