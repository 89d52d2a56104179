// The chosen entries of an object that this replica still has, besides the newest one. The engine
// may not have them yet, or another replica may need them.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_HELD_ENTRIES_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_HELD_ENTRIES_H_

#include <cstdint>
#include <vector>

#include "core/replica/message.h"
#include "core/replica/object.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

// Null if the entry is gone or damaged.
ValuePtr LoadKept(ShardCore* core, const Object& object, EntryId entry);

// Whether the store lacks one of the entries that lead from the elements of `since` to those of
// `upto`. Reads at most one of them.
bool HasGap(ShardCore* core, const Object& object, EntryId since, EntryId upto);

// The entries that follow the elements of `since`. Each depends on the one before it, or on
// nothing. Stops at a gap, or at about `bytes_max`.
std::vector<ElementsReply::Entry> EntriesAfter(ShardCore* core, const Object& object, EntryId since,
                                               uint64_t bytes_max);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_HELD_ENTRIES_H_
