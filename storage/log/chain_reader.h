// Follows the chain of commit groups through the segments, in order, and replays their records.
//
// A group continues the chain if and only if it
//  - stands where the previous group ended, and names this place,
//  - begins with the next sequence number,
//  - has no lower incarnation than the previous group.
//
// The last condition rejects old groups that an earlier recovery cut off (storage/FORMAT.md).
#ifndef PAXOSSTORE_STORAGE_LOG_CHAIN_READER_H_
#define PAXOSSTORE_STORAGE_LOG_CHAIN_READER_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "storage/log/log_recovery.h"
#include "storage/log/segment_reader.h"

namespace paxosstore::storage {

class ChainReader {
 public:
  ChainReader(LogMark mark, ReplayFn replay) : mark_(mark), replay_(replay) {}

  struct Stop {
    uint64_t offset = kFirstGroupAt;  // where the next group would be
    bool complete = false;            // reached the first sequence number of the next segment
    std::string why;                  // otherwise: what is wrong at `offset`
  };
  // Reads one segment. Call it for the segments in order; some may be missing. `limit` is the first
  // sequence number of the next segment, nullopt for the last segment.
  absl::StatusOr<Stop> ReadSegment(const Slot& slot, const SegmentHeader& header,
                                   std::optional<Sequence> limit);

  // Skips a segment whose records need not be read. The chain continues at `limit`.
  void SkipSegment(const SegmentHeader& header, const SegmentSummary& summary, Sequence limit);

  // Whether a sound group with this header would continue the chain at its end, in the segment read
  // last.
  bool Follows(const GroupHeader& header, SegmentNumber segment,
               std::optional<Sequence> limit) const;

  Sequence last() const { return next_.Previous(); }
  Incarnation incarnation() const { return incarnation_; }
  SegmentNumber oldest() const { return oldest_; }
  MemoryNumber memory() const { return memory_; }
  // No later group attests the last read segment from this offset on. Always above 0.
  uint64_t unattested_from() const;

 private:
  struct Unattested {
    uint64_t offset;
    Sequence last;
  };

  absl::Status Accept(const Slot& slot, const SegmentReader::Group& group);
  absl::Status Replay(const Slot& slot, const SegmentReader::Group& group);

  const LogMark mark_;
  ReplayFn replay_;
  Sequence next_{1};
  Incarnation incarnation_;
  SegmentNumber oldest_;
  MemoryNumber memory_;
  // About the segment read last.
  Sequence segment_first_;
  uint64_t stop_ = kFirstGroupAt;
  bool header_attested_ = false;
  std::deque<Unattested> unattested_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_CHAIN_READER_H_
