// FLUSHALL: clears every object of every shard, page by page.
#ifndef PAXOSSTORE_NET_SERVER_FLUSH_ALL_H_
#define PAXOSSTORE_NET_SERVER_FLUSH_ALL_H_

#include "net/server/backend.h"

namespace paxosstore::net {

// Deletes all keys of the cluster, with one write for each object that has keys. This is not
// atomic: keys that are written concurrently may remain. The outcome kRefused means that nothing
// was cleared, and kUnknown that some keys may not have been cleared. `backend` must stay alive
// until `done` runs.
void ClearAllObjects(Backend& backend, ResultFn done);
// Deletes the keys of one database, as ClearAllObjects does for all databases.
void ClearDatabase(Backend& backend, uint32_t database, ResultFn done);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_FLUSH_ALL_H_
