// The entries of one segment's hint, before they are written. Each object with a record in the
// segment is in exactly one of three places:
//
//  - Deferred. If a record depends on no earlier entries, the store's directory has all that the
//    hint needs. So the draft remembers only the object's index, and further such records in the
//    segment cost nothing. The state is copied at the latest before a later segment changes it.
//  - Replayed. All other records are applied to a directory of this segment alone, as at a start.
//  - Encoded, in the blocks of the hint.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_HINT_DRAFT_H_
#define PAXOSSTORE_STORAGE_ENTRIES_HINT_DRAFT_H_

#include <cstdint>
#include <deque>
#include <string>

#include "storage/entries/directory.h"

namespace paxosstore::storage {

class HintDraft {
 public:
  // `live` is the store's directory, and must outlive the draft.
  HintDraft(Directory* live, SegmentNumber segment, uint64_t block_bytes)
      : live_(live), segment_(segment), block_bytes_(block_bytes) {}

  Directory& replayed() { return replayed_; }
  // Adds a record of this segment, before it changes `object` of the store's directory to `next`.
  void Add(Directory::Object& object, const ObjectLogState& next);
  // Both copy the state of a deferred object. After Encode, the segment must get no more records.
  void Replay(Directory::Object& object);
  void Encode(Directory::Object& object);

  // Returns the next block of the hint, with room for its header. REQUIRES: the segment is full.
  std::string TakeBlock();
  // Returns whether all entries have been taken.
  bool empty() const {
    return blocks_.empty() && deferred_.empty() && next_replayed_ == replayed_.size();
  }
  // Returns the number of entries that have been encoded.
  uint32_t entries() const { return entries_; }

 private:
  std::string& OpenBlock();

  Directory* const live_;
  const SegmentNumber segment_;
  const uint64_t block_bytes_;
  // Indexes into `live_`. An index stays here when its object is copied or erased.
  std::deque<uint32_t> deferred_;
  Directory replayed_;
  uint64_t next_replayed_ = 0;
  std::deque<std::string> blocks_;
  uint32_t entries_ = 0;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_HINT_DRAFT_H_
