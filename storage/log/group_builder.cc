#include "storage/log/group_builder.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore::storage {

GroupBuilder::GroupBuilder(const StoreOptions& options, const std::deque<LiveSegment>* segments,
                           const Begin& begin)
    : options_(options),
      segments_(segments),
      tail_segment_(begin.segment),
      tail_offset_(begin.offset),
      last_(begin.last) {}

CommitGroup& GroupBuilder::Append(RecordType type, std::string_view payload, Location* location) {
  const uint64_t bytes = kRecordHeaderBytes + payload.size();
  CommitGroup& group = group_open_ && Fits(open_, bytes) ? open_ : OpenGroupFor(bytes);
  const size_t at = group.bytes.size();
  AppendRecord(type, payload, {group.segment, group.offset}, group.bytes);
  last_ = last_.Next();
  ++group.records;
  *location = {group.segment, static_cast<uint32_t>(group.offset + at),
               static_cast<uint32_t>(group.bytes.size() - at)};
  return group;
}

CommitGroup& GroupBuilder::OpenGroupFor(uint64_t record_bytes) {
  if (group_open_) {
    SOMETIMES(kGroupFull);
    Close();
  }
  const uint64_t end = tail_offset_ + kHeaderBytes + record_bytes;
  // A record larger than a segment gets one for itself, whose file grows.
  const bool full = end > SegmentCapacity(tail_segment_) || BUGGIFY(kSegmentEarly);
  if (full) EndSegment();
  CHECK_LE(tail_offset_ + kHeaderBytes + record_bytes, uint64_t{UINT32_MAX});
  if (!spare_.empty()) {
    open_ = std::move(spare_.back());
    spare_.pop_back();
  }
  open_.segment = tail_segment_;
  open_.offset = static_cast<uint32_t>(tail_offset_);
  open_.first = last_.Next();
  open_.records = 0;
  open_.bytes.assign(kHeaderBytes, '\0');
  group_open_ = true;
  return open_;
}

bool GroupBuilder::Fits(const CommitGroup& group, uint64_t record_bytes) const {
  if (BUGGIFY(kTinyGroup)) return false;
  return !CROSSES(kGroupBytes, group.bytes.size() + record_bytes > options_.group_bytes_max) &&
         group.end() + record_bytes <= SegmentCapacity(group.segment);
}

uint64_t GroupBuilder::SegmentCapacity(SegmentNumber segment) const {
  const bool opened = !segments_->empty() && segment <= segments_->back().number;
  return opened ? segments_->back().slot.bytes : options_.segment_bytes;
}

bool GroupBuilder::FitsSegment(size_t payload_bytes) const {
  const uint64_t end = tail_offset_ + kHeaderBytes + kRecordHeaderBytes + payload_bytes;
  return end <= SegmentCapacity(tail_segment_);
}

void GroupBuilder::EndSegment() {
  if (group_open_) Close();
  if (tail_offset_ == kFirstGroupAt) return;
  tail_segment_ = tail_segment_.Next();
  tail_offset_ = kFirstGroupAt;
}

void GroupBuilder::Close() {
  tail_offset_ = AlignGroup(open_.end());
  closed_.push_back(std::exchange(open_, CommitGroup()));
  group_open_ = false;
}

std::optional<SegmentNumber> GroupBuilder::NextSegment() const {
  if (!closed_.empty()) return closed_.front().segment;
  return group_open_ ? std::optional(open_.segment) : std::nullopt;
}

CommitGroup GroupBuilder::Take() {
  if (closed_.empty()) Close();
  CommitGroup group = std::move(closed_.front());
  closed_.pop_front();
  return group;
}

CommitGroup* GroupBuilder::Newest() {
  if (group_open_) return &open_;
  return closed_.empty() ? nullptr : &closed_.back();
}

const CommitGroup* GroupBuilder::Find(const Location& location) const {
  if (group_open_ && open_.Holds(location)) {
    SOMETIMES(kReadBeforeWritten);
    return &open_;
  }
  const auto at = std::ranges::find_if(
      closed_, [&](const CommitGroup& group) { return group.Holds(location); });
  return at == closed_.end() ? nullptr : &*at;
}

void GroupBuilder::TakeWaiters(std::vector<Done>* waiters) {
  for (CommitGroup& group : closed_) group.TakeWaiters(waiters);
  open_.TakeWaiters(waiters);
}

void GroupBuilder::Recycle(CommitGroup group) {
  group.waiters.clear();
  const bool oversized = group.bytes.capacity() > 2 * options_.group_bytes_max;
  if (!oversized && spare_.size() < 4) spare_.push_back(std::move(group));
}

}  // namespace paxosstore::storage
