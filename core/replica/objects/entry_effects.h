// Combines the effects of several entries of an object's log on its elements (hash fields, table
// rows and so on) in the storage engine.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_ENTRY_EFFECTS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_ENTRY_EFFECTS_H_

#include "absl/status/status.h"
#include "core/elements/element_batch.h"
#include "core/paxos/value.h"

namespace paxosstore {

// Appends to `*batch` the storage engine writes that `value` carries. If `value` does not build on
// the object's earlier data, the batch first becomes one that clears the object. Returns
// InvalidArgument if the writes are malformed.
[[nodiscard]] absl::Status AppendEffects(const Value& value, ElementBatch* batch);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_ENTRY_EFFECTS_H_
