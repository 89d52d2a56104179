// Reads what is still readable of the segments that were in use when the log lost something: each
// group with correct checksums, wherever it is and whatever precedes it. Entries that it calls
// chosen are chosen. Its votes may be out of date.
#ifndef PAXOSSTORE_STORAGE_LOG_SALVAGE_H_
#define PAXOSSTORE_STORAGE_LOG_SALVAGE_H_

#include <vector>

#include "absl/status/statusor.h"
#include "storage/log/log_recovery.h"
#include "storage/log/slot_inventory.h"

namespace paxosstore::storage {

struct Salvaged {
  std::vector<LiveSegment> segments;  // ascending; some may be missing
  SegmentNumber newest;               // the largest number found anywhere
  Sequence last;
  Incarnation incarnation;
};

// Removes the slots of segments below `whole_from` from `*slots`, and calls `replay` for their
// records. Slots without a segment header stay in `*slots` and are used again. The numbers in their
// group headers still count for the result. Of two slots with the same segment number, the second
// loses its header and counts as damaged.
absl::StatusOr<Salvaged> Salvage(std::vector<FoundSlot>* slots, LogMark mark,
                                 SegmentNumber whole_from, ReplayFn replay);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_SALVAGE_H_
