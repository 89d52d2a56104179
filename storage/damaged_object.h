// An engine drops the objects that it finds damaged when it opens. A tool that only reads can set
// the option `keep_damaged` instead. Such an object then looks like an unfinished import, so its
// remains can be read, but are never taken for a complete copy.
//
// With that option, a forward scan of a snapshot also skips damaged blocks silently. ReadChanges
// still reports them, also for an unfinished import.
#ifndef PAXOSSTORE_STORAGE_DAMAGED_OBJECT_H_
#define PAXOSSTORE_STORAGE_DAMAGED_OBJECT_H_

#include <string>
#include <string_view>
#include <utility>

#include "core/base/codec.h"
#include "core/base/ids.h"

namespace paxosstore::storage {

// The import progress of a damaged object is its last applied entry as a varint, and then this
// text.
inline constexpr std::string_view kDamagedProgress = "(damaged)";

inline void MarkAsDamaged(EntryId* applied, std::string* progress) {
  if (progress->empty()) PutVarint(*progress, std::exchange(*applied, EntryId()).value());
  *progress += kDamagedProgress;
}

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_DAMAGED_OBJECT_H_
