#include "storage/engine_log/group_writer.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "storage/log/slot.h"

namespace paxosstore::storage::engine_log {
namespace {

constexpr size_t kReservedMax = size_t{1} << 20;

}  // namespace

GroupQueue::GroupQueue(uint64_t segment_bytes, SegmentNumber next) : segment_bytes_(segment_bytes) {
  open_.number = 1;
  open_.segment = next;
  open_.offset = kFirstGroup;
  open_.bytes.assign(kGroupHeaderBytes, '\0');
}

Group& GroupQueue::Room(uint64_t bytes) {
  const bool full = open_.end() + bytes > segment_bytes_ || BUGGIFY(kEngineSegmentEarly);
  if (full && !open_.empty()) Close();
  if (full && open_.offset > kFirstGroup) {
    open_.segment = open_.segment.Next();
    open_.offset = kFirstGroup;
  }
  CHECK_LE(open_.end() + bytes, uint64_t{UINT32_MAX});
  return open_;
}

GroupNumber GroupQueue::Close() {
  Group next;
  next.number = open_.number + 1;
  next.segment = open_.segment;
  next.offset = AlignGroup(open_.end());
  // It will mostly be as long as this one, and would be copied again and again as it grows.
  next.bytes.reserve(std::min(open_.bytes.size(), kReservedMax));
  next.bytes.assign(kGroupHeaderBytes, '\0');
  closed_.push_back(std::exchange(open_, std::move(next)));
  return closed_.back().number;
}

std::optional<Group> GroupQueue::Take(GroupNumber wanted) {
  if (closed_.empty()) {
    if (open_.empty() || wanted < open_.number) return std::nullopt;
    Close();
  }
  Group group = std::move(closed_.front());
  closed_.pop_front();
  return group;
}

bool GroupQueue::Read(Place place, uint64_t length, std::string* out) const {
  return open_.Read(place, length, out) || std::ranges::any_of(closed_, [&](const Group& group) {
           return group.Read(place, length, out);
         });
}

uint64_t GroupQueue::payload_bytes() const {
  uint64_t bytes = open_.payload_bytes();
  for (const Group& group : closed_) bytes += group.payload_bytes();
  return bytes;
}

GroupWriter::GroupWriter(Segments* segments, Executor* executor, const Options& options,
                         Events events, SegmentNumber last, SegmentNumber next)
    : segments_(segments),
      executor_(executor),
      options_(options),
      events_(std::move(events)),
      queue_(options.segment_bytes, next),
      last_(last) {}

void GroupWriter::Start(const Tail& tail, absl::AnyInvocable<void()> started) {
  segments_->Start(tail, [this, started = std::move(started)](const absl::Status& durable) mutable {
    if (!durable.ok()) return Fail(durable);
    started_ = true;
    const std::weak_ptr<char> watch = alive_.Watch();
    AnswerWaiters();
    if (watch.expired()) return;
    Pump();
    started();
  });
}

// --- Gathering ---

void GroupWriter::Added() {
  if (queue_.open().bytes.size() < options_.flush_bytes && !BUGGIFY(kEngineFlushAtOnce)) {
    return ArmTimer();
  }
  // Each group costs a barrier and a sync. On a slow disk, small ones would pile up in memory.
  constexpr uint64_t kGrowthMax = 8;
  if (flying_.number != 0 && queue_.open().bytes.size() < kGrowthMax * options_.flush_bytes) {
    wanted_ = last_added();
    return;
  }
  wanted_ = queue_.Close();
  executor_->Post(alive_.Guard([this] { Pump(); }));
}

void GroupWriter::ArmTimer() {
  if (timer_armed_) return;
  timer_armed_ = true;
  executor_->After(options_.flush_after, alive_.Guard([this] {
    timer_armed_ = false;
    wanted_ = last_added();
    Pump();
  }));
}

void GroupWriter::Flush(Done durable) {
  wanted_ = last_added();
  if (durable) waiters_.emplace_back(wanted_, std::move(durable));
  executor_->Post(alive_.Guard([this] {
    AnswerWaiters();
    Pump();
  }));
}

// --- Writing ---

void GroupWriter::Pump() {
  if (!started_ || flying_.number != 0 || !error_.ok()) return;
  std::optional<Group> next = queue_.Take(wanted_);
  if (!next.has_value()) return;
  flying_ = *std::move(next);
  Prepare();
}

void GroupWriter::Prepare() {
  if (segments_->Find(flying_.segment) != nullptr) return Ask();
  segments_->Prepare(flying_.segment, [this](const absl::Status& prepared) {
    if (prepared.ok()) return Ask();
    if (!AwaitRoom(prepared, &GroupWriter::Prepare)) Fail(prepared);
  });
}

// The consensus log has all of it meanwhile, and the host takes nothing that grows. What a write
// that ended half-way has left behind is overwritten.
bool GroupWriter::AwaitRoom(const absl::Status& written, void (GroupWriter::*again)()) {
  if (!absl::IsResourceExhausted(written) || PLANTED_BUG(kFullDiskEndsEngine)) return false;
  SOMETIMES(kEngineAwaitedRoom);
  DECISION(kWholeNode, "waits for disk space for the engine's log: {}", written);
  room_wait_.Begin(options_.retry_after, [this, again] { (this->*again)(); });
  return true;
}

void GroupWriter::Ask() {
  if (!events_.barrier || flying_.newest.empty()) return Write();
  events_.barrier(
      alive_.Guard([this](const absl::Status& ready) { ready.ok() ? Write() : Fail(ready); }));
}

void GroupWriter::Write() {
  if (!error_.ok()) return;
  const absl::Status written = segments_->Write(flying_);
  if (AwaitRoom(written, &GroupWriter::Write)) return;
  if (!written.ok()) return Fail(written);
  segments_->Find(flying_.segment)->file->Sync(alive_.Guard([this](const absl::Status& synced) {
    OnSynced(synced);
  }));
}

// A start takes all groups but the last for durable, and a crash tears only that one.
void GroupWriter::CheckInvariants() const {
  const bool flies = flying_.number != 0;
  const Group& next = flies ? flying_ : queue_.front();
  CHECK_EQ(next.number, durable_ + 1);
  CHECK_EQ(queue_.front().number, durable_ + 1 + (flies ? 1 : 0));
  CHECK_LE(wanted_, last_added());
  CHECK_GE(next.segment, last_);
  if (last_ == SegmentNumber()) return;
  const Segment* last = segments_->Find(last_);
  CHECK(last != nullptr);
  if (next.segment == last_) CHECK_GE(next.offset, last->end);
}

void GroupWriter::OnSynced(const absl::Status& synced) {
  Segment* segment = segments_->Find(flying_.segment);
  if (!synced.ok()) return Fail(WithFile(segment->name, synced));
  if (!error_.ok()) return;
  const Group group = std::exchange(flying_, Group());
  CHECK_EQ(group.number, durable_ + 1);
  durable_ = group.number;
  DECISION(kWholeNode, "has group {} of the engine's log on disk, in segment {} up to offset {}",
           group.number, group.segment, group.end());
  last_ = group.segment;
  segment->end = group.end();
  CheckInvariants();
  Pump();  // the disk first
  const std::weak_ptr<char> watch = alive_.Watch();
  events_.durable(group);
  if (!watch.expired()) AnswerWaiters();
}

void GroupWriter::AnswerWaiters() {
  if (!started_ && error_.ok()) return;
  const std::weak_ptr<char> watch = alive_.Watch();
  while (!waiters_.empty() && (!error_.ok() || waiters_.front().first <= durable_)) {
    Done done = std::move(waiters_.front().second);
    waiters_.pop_front();
    std::move(done)(error_);
    if (watch.expired()) return;
  }
}

void GroupWriter::Fail(const absl::Status& error) {
  if (!error_.ok()) return;
  error_ = error;
  DECISION(kWholeNode, "stops the engine's log: {}", error);
  executor_->Post(alive_.Guard([this] {
    const std::weak_ptr<char> watch = alive_.Watch();
    events_.failed(error_);
    if (!watch.expired()) AnswerWaiters();
  }));
}

// --- Reading ---

bool GroupWriter::ReadPending(SegmentNumber segment, uint64_t offset, uint64_t length,
                              std::string* out) const {
  const Place place{segment, offset};
  return queue_.Read(place, length, out) || flying_.Read(place, length, out);
}

}  // namespace paxosstore::storage::engine_log
