// Replays a segment's hint instead of the segment.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_HINT_READER_H_
#define PAXOSSTORE_STORAGE_ENTRIES_HINT_READER_H_

#include <optional>

#include "core/runtime/disk.h"
#include "storage/entries/directory.h"
#include "storage/log/recovery.h"

namespace paxosstore::storage {

class HintReader {
 public:
  HintReader(Disk* disk, Directory* directory) : disk_(disk), directory_(directory) {}

  // Changes the directory as a replay of the segment's records, up to `last`, would. nullopt if
  // there is no hint for this use of the slot, or if part of it is damaged. Then the directory is
  // unchanged.
  std::optional<SegmentSummary> Replay(const Slot& slot, const SegmentHeader& segment,
                                       Sequence last);
  // A hint had sound checksums, but was malformed or contradicted the segments before it. Part of
  // it is in the directory, which must be thrown away. (Checking ahead would slow every start.)
  bool misled() const { return misled_; }

 private:
  Disk* const disk_;
  Directory* const directory_;
  bool misled_ = false;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_HINT_READER_H_
