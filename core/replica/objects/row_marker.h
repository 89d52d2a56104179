// Writes the chosen marks of all rows (RowTable::Mark) in steps of background repair.
//
// Until a row is marked, the store counts its value as an undecided vote. Each confirmation of its
// range then has to look it up, and a crash leaves it to be settled. The marker goes through the
// rows in the order of their memory, which costs less than a single visit in the order of places.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_MARKER_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_MARKER_H_

#include "core/replica/context/shard_core.h"
#include "core/replica/objects/row_table.h"

namespace paxosstore {

// Marks the rows in one pass, and then calls `done`. Rows that change meanwhile may be missed. If
// there are too few votes for a pass to be worthwhile, it calls `done` at once.
void MarkManyRows(ShardCore* core, RowTable* rows, Work done);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_MARKER_H_
