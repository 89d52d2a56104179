// Replays a segment's hint instead of the segment.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_HINT_READER_H_
#define PAXOSSTORE_STORAGE_ENTRIES_HINT_READER_H_

#include <optional>

#include "core/runtime/runtime.h"
#include "storage/entries/directory.h"
#include "storage/log/log_recovery.h"

namespace paxosstore::storage {

class HintReader {
 public:
  // `wary`: all entries of a hint are checked before one is applied, which makes a start 1.4 times
  // as long. Otherwise only its checksums are; see misled().
  HintReader(Disk* disk, Directory* directory, bool wary)
      : disk_(disk), directory_(directory), wary_(wary) {}

  // Changes the directory as a replay of the segment's records, up to `last`, would. nullopt if
  // there is no hint for this use of the slot, or if part of it is damaged. Then the directory is
  // unchanged.
  std::optional<SegmentSummary> Replay(const Slot& slot, const SegmentHeader& segment,
                                       Sequence last);
  // A hint could be applied only in part, so the directory must be thrown away. If wary,
  // only one that contradicts itself does this.
  bool misled() const { return misled_; }
  // Returns true if the hint that was replayed last is of a data format without fingerprints.
  bool lacked_fingerprints() const { return lacked_fingerprints_; }

 private:
  Disk* const disk_;
  Directory* const directory_;
  const bool wary_;
  bool misled_ = false;
  bool lacked_fingerprints_ = false;
};

// Returns true if a start would read a hint instead of `segment`. Checks only the headers of both.
bool HasUsableHint(Disk* disk, const LiveSegment& segment);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_HINT_READER_H_
