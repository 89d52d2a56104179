// Reads the log on a disk: which slots are segments, where the chain of commit groups ends, and
// whether that end is a torn tail or damage. Changes nothing.
//
// The crash rule (storage/FORMAT.md): the chain ends at the first place where no sound group
// continues it. If a sound group header anywhere says that something after that place was durable,
// the end is damage, and recovery refuses. Otherwise it is a torn tail, and the log continues from
// there.
//
// A log that has lost something continues in a new segment, and is complete from that segment on.
// Salvaging reads the older segments (storage/log/salvage.h).
//
// Recovery may skip any segment except the last one if a hint says what its replay results in. The
// header of the next segment attests the whole skipped one.
#ifndef PAXOSSTORE_STORAGE_LOG_LOG_RECOVERY_H_
#define PAXOSSTORE_STORAGE_LOG_LOG_RECOVERY_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "storage/log/record.h"
#include "storage/log/slot.h"

namespace paxosstore::storage {

struct RecoveredLog {
  LogMark mark;
  std::vector<LiveSegment> segments;    // ascending, without gaps if the log is complete
  bool goes_on = true;                  // continue in the last segment; otherwise in a new one
  std::vector<Slot> spares;             // free slots
  std::vector<std::string> unfinished;  // files of unfinished slots
  std::vector<std::string> damaged;     // files of unreadable slots
  uint64_t next_slot = 1;               // greater than the number of any slot
  SegmentNumber next_segment;           // number for the next new segment
  SegmentNumber oldest;                 // segments below are free
  Sequence last;                        // the last record of the chain
  Incarnation incarnation;              // the largest one found anywhere; 0 if none
  MemoryNumber memory;                  // the newest one that the chain names
  // No later group attests the last segment's bytes from here to its end. The file contains them,
  // but the platter may not.
  uint64_t unattested_from = 0;
};

// Called for each record of the chain except kIncarnation, in order. This includes records of
// segments that turn out to be free; newer records of the same objects follow them, or a GapFn.
using ReplayFn = absl::FunctionRef<absl::Status(const RecordView&)>;
// A segment cannot be read to its end. If recovery succeeds, it is free, and so are all before it.
// What they have said must be dropped: the record that removes one of their objects may be missing.
using GapFn = absl::FunctionRef<void()>;

// What recovery must know about a segment that it does not read.
struct SegmentSummary {
  uint64_t end = 0;         // of its last group
  Incarnation incarnation;  // the largest one in the segment
  SegmentNumber oldest;     // the largest one that its groups name
};
// Called for each segment except the last. If it can replay the segment's records, up to `last`,
// without reading them, it does so and returns the summary. Otherwise it returns nullopt.
using ReplayWholeFn = absl::FunctionRef<std::optional<SegmentSummary>(
    const Slot& slot, const SegmentHeader& header, Sequence last)>;

// From which segment on the log is complete, and what gets the older records.
struct WholeLog {
  SegmentNumber from;
  ReplayFn salvage;
};
inline constexpr SegmentNumber kNothingIsWhole{UINT32_MAX};

// `fallback_mark` is the mark for a log that has no slot yet. Never returns DataLoss if
// `whole.from` is kNothingIsWhole.
absl::StatusOr<RecoveredLog> RecoverLog(Disk* disk, LogMark fallback_mark, const WholeLog& whole,
                                        ReplayFn replay, ReplayWholeFn replay_whole, GapFn on_gap);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_LOG_RECOVERY_H_
