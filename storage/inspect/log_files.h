// The files of a shard's log in its directory. Unlike a starting node
// (storage/log/slot_inventory.h), this code continues after an error in one of the files.
#ifndef PAXOSSTORE_STORAGE_INSPECT_LOG_FILES_H_
#define PAXOSSTORE_STORAGE_INSPECT_LOG_FILES_H_

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/log/slot.h"

namespace paxosstore::admin {

struct LogFile {
  storage::Slot slot;
  std::optional<storage::LogMark> mark;           // empty: the header of the slot is damaged
  std::optional<storage::SegmentHeader> segment;  // empty: never used, or damaged
};

[[nodiscard]] absl::StatusOr<LogFile> ReadLogFile(Disk* disk, const std::string& name);
// Returns all log files, sorted by name.
[[nodiscard]] absl::StatusOr<std::vector<LogFile>> ReadLogFiles(Disk* disk);

// A file that holds a segment, and the segment's end according to the next segment.
struct Segment {
  const LogFile* file;
  // The sequence number of the next segment's first record; nullopt if there is no next segment.
  std::optional<storage::Sequence> end;
};
// `files` are all log files of the directory. REQUIRES: file.segment is set.
Segment SegmentOf(const LogFile& file, const std::vector<LogFile>& files);
// Returns the segments in ascending order, without those that the newest segment lists as free.
std::vector<Segment> SegmentsInUse(const std::vector<LogFile>& files);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_STORAGE_INSPECT_LOG_FILES_H_
