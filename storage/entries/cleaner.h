// Limits the disk space of the log: copies the live records of the oldest segment to the end of the
// log, a limited amount at a time, then frees that segment.
//
// It always takes the oldest segment. So the segments in use are a range of numbers without gaps,
// and a missing segment is noticed. The price: data that nobody changes is copied each time the log
// has replaced all its segments. With at most half of the space garbage, that is one copied byte
// for each written byte on average.
//
// It works only in proportion to what callers write. An idle store does nothing. The exception is a
// damaged segment without a hint: a start would read it and give up all votes, so the cleaner frees
// it without delay.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_CLEANER_H_
#define PAXOSSTORE_STORAGE_ENTRIES_CLEANER_H_

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/entries/directory.h"
#include "storage/entries/hint_writer.h"
#include "storage/log/alive.h"
#include "storage/log/entry_codec.h"
#include "storage/log/segment_log.h"
#include "storage/log/segment_reader.h"
#include "storage/options.h"

namespace paxosstore::storage {

class Cleaner {
 public:
  // All must outlive the cleaner.
  Cleaner(Directory* directory, SegmentLog* log, HintWriter* hints, Executor* executor,
          const StoreOptions& options)
      : directory_(directory), log_(log), hints_(hints), executor_(executor), options_(options) {}

  // `mend` is called for an object whose state cannot be read. After it, the object's state is in
  // no old segment. Without `mend`, damage latches the log.
  void set_mend(absl::AnyInvocable<void(Directory::Object&)> mend) { mend_ = std::move(mend); }

  // While the disk is nearly full, the cleaner copies more to save space.
  void SetShortOfRoom(bool is_short);
  // A caller has appended this many bytes, and this many have become garbage. The cleaner may then
  // process that much more.
  void Owe(uint64_t appended, uint64_t garbage);
  // Does some work if there is any. Call it when something has become durable.
  void Step();
  void StepSoon();
  // Reports that a read of `segment` may have found damage. If so, and if the segment has no hint,
  // the next steps free it and all older ones. Does nothing unless the store repairs itself.
  void NoteDamage(SegmentNumber segment) const {
    if (options_.repair && segment > damaged_) suspects_.insert(segment);
  }
  // Verifies the next commit groups of the newest segment, and starts over at its end. No other
  // read finds damage in its obsolete records before a start does.
  void ScrubNewestSegment();

 private:
  uint64_t OwedMax() const;
  bool Wanted() const;
  void CheckSuspects();
  bool IsRemovingDamage() const;
  bool FreeIfDone();
  void FinishSegment();
  absl::Status CopySome(uint64_t step);
  absl::Status CopyByObject();
  void CopyReadableEntries(Directory::Object& object, SegmentNumber segment);
  absl::Status CopyGroup(const SegmentReader::Group& group);
  absl::Status CopyRecord(const RecordView& record);
  absl::Status CopyState(const RecordView& record);
  void CopyIfKept(const RecordView& record, std::string_view object, EntryId entry,
                  std::string_view value);
  absl::Status CopyObject(Directory::Object& object);
  absl::Status Inside(std::string_view object, EntryId entry, const ValueRef& ref,
                      std::string* bytes, StoredValue* stored);
  bool RestsOn(const ObjectLogState& state, SegmentNumber segment) const;

  Directory* const directory_;
  SegmentLog* const log_;
  HintWriter* const hints_;
  Executor* const executor_;
  const StoreOptions options_;
  absl::AnyInvocable<void(Directory::Object&)> mend_;
  bool short_of_room_ = false;
  uint64_t owed_ = 0;      // bytes of segments that it may still read
  uint64_t appended_ = 0;  // by callers, since the last step
  // The segments that the next step checks for damage. The set is mutable because reads add to it.
  mutable std::set<SegmentNumber> suspects_;
  // The newest damaged segment that has to be freed.
  SegmentNumber damaged_;
  // The position of the next commit group that ScrubNewestSegment verifies.
  SegmentNumber scrub_segment_;
  uint64_t scrub_offset_ = kFirstGroupAt;
  // About the oldest segment while it is being cleaned.
  std::optional<SegmentReader> reader_;
  uint64_t offset_ = kFirstGroupAt;
  // Nothing in the oldest segment is live. It can be freed when this record is durable.
  std::optional<Sequence> free_after_;
  std::string scratch_;
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_CLEANER_H_
