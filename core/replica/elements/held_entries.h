// The chosen entries of an object that this replica still has, besides the newest one. The engine
// may not have them yet, or another replica may need them.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_HELD_ENTRIES_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_HELD_ENTRIES_H_

#include <cstdint>
#include <vector>

#include "core/messages/message.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

// Loads the value of the object's chosen log entry `entry` from the store. Returns null if the
// entry is no longer kept, or is damaged.
ValuePtr LoadKept(ShardCore* core, const Object& object, EntryId entry);

// Returns whether the store lacks a log entry that is needed to bring the object's data from entry
// `since` up to entry `upto`. Reads at most one entry from disk.
bool HasGap(ShardCore* core, const Object& object, EntryId since, EntryId upto);

// Returns, in order, the object's chosen entries that can be applied on top of entry `since`. Each
// either directly follows the one before it, or replaces all of the object's data. Stops at a
// missing entry, or at about `bytes_max`.
std::vector<ElementsReply::Entry> EntriesAfter(ShardCore* core, const Object& object, EntryId since,
                                               uint64_t bytes_max);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_HELD_ENTRIES_H_
