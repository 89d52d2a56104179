// The commit groups that are not written yet: one that is being filled, and the full ones before
// it. Gives each record its place in the log and its sequence number at once.
#ifndef PAXOSSTORE_STORAGE_LOG_GROUP_BUILDER_H_
#define PAXOSSTORE_STORAGE_LOG_GROUP_BUILDER_H_

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/runtime/runtime.h"
#include "storage/log/format.h"
#include "storage/log/record.h"
#include "storage/log/slot.h"
#include "storage/options.h"

namespace paxosstore::storage {

// A commit group that is not durable yet: its bytes, and the callbacks that wait for it.
struct CommitGroup {
  SegmentNumber segment;
  uint32_t offset = 0;  // of the group's header in the segment
  Sequence first;
  uint32_t records = 0;
  SegmentNumber oldest;       // as its header says, once written
  std::string bytes;          // kHeaderBytes reserved for the header, then the records
  std::vector<Done> waiters;  // in the order of the records

  Sequence last() const { return Sequence(first.value() + records - 1); }
  uint64_t end() const { return offset + bytes.size(); }
  bool Holds(const Location& location) const {
    return location.segment == segment && location.offset >= offset + kHeaderBytes &&
           uint64_t{location.offset} + location.length <= end();
  }
  void TakeWaiters(std::vector<Done>* to) {
    for (Done& waiter : waiters) to->push_back(std::move(waiter));
    waiters.clear();
  }
};

class GroupBuilder {
 public:
  // Where the first group goes, and the last record before it.
  struct Begin {
    SegmentNumber segment;
    uint64_t offset;
    Sequence last;
  };
  // `segments` are the segments in use. They must outlive the builder.
  GroupBuilder(const StoreOptions& options, const std::deque<LiveSegment>* segments,
               const Begin& begin);

  // Adds a record. Returns its group, and its place in `*location`.
  CommitGroup& Append(RecordType type, std::string_view payload, Location* location);
  Sequence last() const { return last_; }
  // The segment of the last group. If there is no group: the segment of the next one.
  SegmentNumber segment() const { return tail_segment_; }
  // Whether a record with this payload size would go into the same segment as the last record.
  bool FitsSegment(size_t payload_bytes) const;
  // Makes the next record the first one of a segment.
  void EndSegment();

  // The segment of the next group to be written; nullopt if there is no group.
  std::optional<SegmentNumber> NextSegment() const;
  // The offset at which the next group ends so far. REQUIRES: there is one.
  uint64_t NextEnd() const { return (closed_.empty() ? open_ : closed_.front()).end(); }
  // Removes and returns the next group. REQUIRES: there is one.
  CommitGroup Take();
  // The newest group; null if there is none.
  CommitGroup* Newest();
  // The group that contains this record; null if it has left the builder.
  const CommitGroup* Find(const Location& location) const;
  // Moves the waiters of all groups to `*waiters`.
  void TakeWaiters(std::vector<Done>* waiters);
  // Takes back a finished group to use its memory again.
  void Recycle(CommitGroup group);

 private:
  CommitGroup& OpenGroupFor(uint64_t record_bytes);
  bool Fits(const CommitGroup& group, uint64_t record_bytes) const;
  uint64_t SegmentCapacity(SegmentNumber segment) const;
  void Close();

  const StoreOptions options_;
  const std::deque<LiveSegment>* const segments_;
  SegmentNumber tail_segment_;  // where the next group will be
  uint64_t tail_offset_;
  Sequence last_;
  bool group_open_ = false;
  CommitGroup open_;                // being filled if group_open_
  std::deque<CommitGroup> closed_;  // full
  std::vector<CommitGroup> spare_;  // empty, kept for their memory
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_GROUP_BUILDER_H_
