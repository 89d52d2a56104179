// Finds the keys that a log entry has changed, so that only their waiters are woken.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_CHANGED_KEYS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_CHANGED_KEYS_H_

#include <cstdint>
#include <optional>
#include <vector>

#include "core/messages/request.h"
#include "core/paxos/value.h"

namespace paxosstore {

// The hashes (HashOfName) of changed keys, or nullopt if any key may have changed. Keys that have
// no elements afterwards may be represented by kUnnamedRemovals.
using ChangedKeys = std::optional<std::vector<uint64_t>>;
// Stands for keys that were removed by an entry which does not name them, such as that of FLUSHDB.
inline constexpr uint64_t kUnnamedRemovals = 0;

// Returns the keys that `value` changes, compared with the entry before it. A null `value` stands
// for any value without elements.
ChangedKeys KeysChangedBy(const Value* value);

// The result of a long poll (change_watch.h) carries the changed keys as a second reply, with 8
// bytes for each. Version 1.0 neither sends nor reads that reply.
void AttachChangedKeys(const ChangedKeys& keys, Result& result);
ChangedKeys AttachedChangedKeys(const Result& result);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_CHANGED_KEYS_H_
