// Opens the log of a shard on a Disk. stores.h opens the log and the engines.
#ifndef PAXOSSTORE_STORAGE_OPEN_H_
#define PAXOSSTORE_STORAGE_OPEN_H_

#include <memory>

#include "absl/status/statusor.h"
#include "core/paxoslog/entry_store.h"
#include "core/runtime/runtime.h"
#include "storage/options.h"

namespace paxosstore::storage {

// Recovers the log on `disk`: reads every segment, cuts a torn tail, and rebuilds the key
// directory, all with synchronous reads. Then it begins to make the new incarnation durable. When
// that is done, `opened` runs on `executor`, never inside this call. Before that, nobody may write
// to the store or reveal anything from it (CHECKed). `opened` does not run if this call returns an
// error:
//  - DataLoss with file and offset if data is damaged that was durable. Nothing on the disk has
//    changed then.
//  - any error that the disk reports. Destroying the store, before or after `opened`, drops
//    outstanding callbacks without running them. `disk` and `executor` must outlive the store.
[[nodiscard]] absl::StatusOr<std::unique_ptr<EntryStore>> Open(Disk* disk, Executor* executor,
                                                               StoreOptions options, Done opened);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_OPEN_H_
