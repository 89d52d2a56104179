// The end of the log, as the file `memory` records it. With it, a start notices that the log's last
// file is missing. In the middle of the log, a gap in the segment numbers shows a missing file.
#ifndef PAXOSSTORE_STORAGE_LOG_LOG_END_H_
#define PAXOSSTORE_STORAGE_LOG_LOG_END_H_

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/log/format.h"

namespace paxosstore::storage {

struct RecoveredLog;

struct ListedSlot {
  uint64_t slot = 0;
  uint64_t bytes = 0;  // the file has at least this size
  friend bool operator==(const ListedSlot&, const ListedSlot&) = default;
};

// Returns the entries of LogEnd::slots that describe salvaged segments, which are all but the last
// two. Their `bytes` are Slot::salvaged_bytes. Salvaging accepts any damage, so only this list
// shows that such a segment has lost more since. The store would take an object whose records were
// in it for one that it has never heard of.
inline std::span<const ListedSlot> SalvagedAmong(std::span<const ListedSlot> slots) {
  return slots.first(slots.size() - std::min<size_t>(slots.size(), 2));
}

struct LogEnd {
  std::vector<ListedSlot> slots;  // The last segment is in one of the last two of these.
  Sequence upto;                  // this record is in the log
  friend bool operator==(const LogEnd&, const LogEnd&) = default;
};

// Durably lists these slots as those in which the log may end, then runs the callback.
using ListSlots = absl::AnyInvocable<void(std::vector<ListedSlot> slots, Done durable)>;

// DataLoss with the file's name if the end of the log is missing, or a part of what was salvaged.
absl::Status CheckLogEnd(Disk* disk, const LogEnd& end, const RecoveredLog& found);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_LOG_END_H_
