// Records in the log which votes of rows are known to be chosen. Such a record is called a chosen
// mark (RowTable::Mark). The work is done in steps of background repair.
//
// Until a row is marked, the store counts its value as an undecided vote. Each confirmation of its
// range then has to look it up, and a crash leaves it to be settled. MarkManyRows visits the rows
// in the order in which they lie in memory, which is faster than visiting them in the order of
// their places.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_MARKER_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_MARKER_H_

#include "core/replica/context/shard_core.h"
#include "core/replica/objects/row_table.h"

namespace paxosstore {

// Visits each row once to write its chosen mark, and then calls `done`. Rows that change meanwhile
// may be missed. If only few rows have a vote, the function visits none and calls `done` at once.
void MarkManyRows(ShardCore* core, RowTable* rows, Work done);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_ROW_MARKER_H_
