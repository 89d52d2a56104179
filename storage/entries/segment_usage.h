// Counts how many bytes of each segment are live: an object's state or a kept entry depends on
// them. A record counts twice if it holds two entries and one of them is kept. This is rare, and
// happens only to the cleaner's copies.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_SEGMENT_USAGE_H_
#define PAXOSSTORE_STORAGE_ENTRIES_SEGMENT_USAGE_H_

#include <cstdint>
#include <vector>

#include "core/base/check.h"
#include "storage/entries/object_log_state.h"

namespace paxosstore::storage {

class SegmentUsage {
 public:
  void Add(const Location& at) {
    Of(at.segment) += at.length;
    total_ += at.length;
  }
  void Remove(const Location& at) {
    uint64_t& live = Of(at.segment);
    CHECK(at.length <= live);
    live -= at.length;
    total_ -= at.length;
  }
  void Add(const ObjectLogState& state) {
    ForEachRecordOf(state, [this](const Location& at) { Add(at); });
  }
  void Remove(const ObjectLogState& state) {
    ForEachRecordOf(state, [this](const Location& at) { Remove(at); });
  }
  uint64_t live_bytes(SegmentNumber segment) const {
    const uint64_t index = segment.value() - first_;
    return index < live_.size() ? live_[index] : 0;
  }
  // The first segment with live bytes; 0 if there is none.
  SegmentNumber first_live() const {
    for (size_t i = 0; i < live_.size(); ++i) {
      if (live_[i] > 0) return SegmentNumber(first_ + static_cast<uint32_t>(i));
    }
    return SegmentNumber();
  }
  uint64_t total_live_bytes() const { return total_; }
  // Forgets the segments before `oldest`. REQUIRES: they have no live bytes.
  void FreeBefore(SegmentNumber oldest) {
    for (; first_ < oldest.value() && !live_.empty(); ++first_) {
      CHECK_EQ(live_.front(), uint64_t{0});
      live_.erase(live_.begin());
    }
  }

 private:
  uint64_t& Of(SegmentNumber segment) {
    const uint64_t index = segment.value() - first_;
    return index < live_.size() ? live_[index] : OfNew(segment);
  }
  [[gnu::noinline]] uint64_t& OfNew(SegmentNumber segment) {
    if (live_.empty()) first_ = segment.value();
    for (; segment.value() < first_; --first_) live_.insert(live_.begin(), 0);
    const uint64_t index = segment.value() - first_;
    if (index >= live_.size()) live_.resize(index + 1);
    return live_[index];
  }

  uint32_t first_ = 0;  // the segment of live_[0]
  std::vector<uint64_t> live_;
  uint64_t total_ = 0;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_SEGMENT_USAGE_H_
