// Reads the records of a segment in order, by the rules of recovery (storage/FORMAT.md, "The crash
// rule"). Recovery refuses damaged data that was durable. This code reports such a gap and
// continues after it.
#ifndef PAXOSSTORE_STORAGE_INSPECT_SEGMENT_WALK_H_
#define PAXOSSTORE_STORAGE_INSPECT_SEGMENT_WALK_H_

#include <cstdint>
#include <string>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "storage/inspect/log_files.h"
#include "storage/log/record.h"

namespace paxosstore::admin {

// Is called for each record, and returns false to stop the walk.
using RecordFn = absl::FunctionRef<bool(const storage::RecordView&, storage::Sequence)>;

// Bytes of a segment that were durable and are damaged now.
struct Gap {
  uint64_t from = 0;
  uint64_t until = 0;
  std::string why;
};
using GapFn = absl::FunctionRef<void(const Gap&)>;

struct SegmentEnd {
  uint64_t records = 0;
  uint64_t offset = 0;  // the offset after the last group
  // Whether the segment ends in an unfinished write that was never acknowledged. The next start
  // removes that write.
  bool torn = false;
};

// REQUIRES: the file's mark and segment are known.
[[nodiscard]] absl::StatusOr<SegmentEnd> WalkSegment(const Segment& segment, RecordFn on_record,
                                                     GapFn on_gap);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_STORAGE_INSPECT_SEGMENT_WALK_H_
