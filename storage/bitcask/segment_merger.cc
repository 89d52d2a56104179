#include "storage/bitcask/segment_merger.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::storage::bitcask {
namespace {

// Of so many merges one takes the oldest segment.
constexpr uint64_t kOldestEvery = 4;
// So much garbage is borne at most when the disk is nearly full, in percent.
constexpr uint64_t kGarbageWhenShort = 10;
// So many writes' worth may be copied, but not yet durable: it waits in memory.
constexpr uint64_t kWritesPendingMax = 8;

}  // namespace

SegmentMerger::SegmentMerger(Directory* directory, Segments* segments, GroupWriter* writer,
                             const ValueReader* reader, HintWriter* hints, Executor* executor,
                             const BitcaskOptions& options,
                             absl::AnyInvocable<void(Object&)> give_up)
    : directory_(directory),
      segments_(segments),
      writer_(writer),
      hints_(hints),
      executor_(executor),
      options_(options),
      copier_(directory, segments, writer),
      salvager_(directory, writer, reader, std::move(give_up)) {}

uint64_t SegmentMerger::GarbageMax() const {
  const uint64_t garbage_max = std::clamp(options_.garbage_percent_max, 1u, 100u);
  return short_of_room_ ? std::min(garbage_max, kGarbageWhenShort) : garbage_max;
}

// Little is saved up, unless nothing may be written any more that would go on with it.
uint64_t SegmentMerger::OwedMax() const {
  return short_of_room_ ? segments_->file_bytes() : kWritesPendingMax * options_.flush_bytes;
}

// Three merges of four free this part of what they look through, so twice its inverse is enough to
// keep up.
void SegmentMerger::Owe(uint64_t written, uint64_t garbage) {
  const uint64_t times = (200 + GarbageMax() - 1) / GarbageMax();
  owed_ = std::max(owed_, std::min(owed_, OwedMax()) + times * std::max(written, garbage));
}

void SegmentMerger::SetShortOfRoom(bool is_short) {
  short_of_room_ = is_short;
  segments_->KeepFree(is_short ? 0 : options_.free_files);
  if (!is_short) return;
  owed_ = OwedMax();
  Kick();
}

void SegmentMerger::Kick() {
  if (step_posted_ || !writer_->started() || !writer_->error().ok()) return;
  step_posted_ = true;
  executor_->Post(alive_.Guard([this] {
    step_posted_ = false;
    if (!writer_->error().ok()) return;
    Step();
    CheckInvariants();
  }));
}

void SegmentMerger::Step() {
  switch (phase_) {
    case Phase::kResting:
      if (!Begin()) return;
      break;
    case Phase::kCopying:
      if (owed_ == 0) return;
      if (writer_->pending_bytes() > kWritesPendingMax * options_.flush_bytes) return;
      Copy();
      break;
    case Phase::kSalvaging:
      if (!salvager_.Step()) AllCopied();
      break;
    case Phase::kCopied:
      if (writer_->durable() < free_after_ && !PLANTED_BUG(kBitcaskFreedEarly)) return;
      Free();
      break;
    case Phase::kFreeing:
      return;
  }
  Kick();
}

// A segment counts as a full one, so that many small ones are merged as well. Deletions and drops
// are garbage, but such as only comes off when the segments that they are needed for have gone.
SegmentNumber SegmentMerger::Choose() const {
  uint64_t room = 0;
  uint64_t live = 0;
  SegmentNumber oldest;
  SegmentNumber emptiest;
  uint64_t garbage_percent = 0;
  for (const auto& [number, segment] : segments_->table()) {
    if (number >= writer_->whole_before()) break;
    const Directory::Weight weight = directory_->WeightOf(number);
    if (weight.none()) return number;
    const uint64_t bytes = std::max(segment.bytes, options_.segment_bytes);
    const uint64_t needed = static_cast<uint64_t>(weight.live + weight.marks);
    const uint64_t garbage = 100 * (bytes - std::min(bytes, needed)) / bytes;
    room += bytes;
    live += static_cast<uint64_t>(weight.live);
    if (oldest == SegmentNumber()) oldest = number;
    if (garbage >= garbage_percent) {
      garbage_percent = garbage;
      emptiest = number;
    }
  }
  const uint64_t garbage_max = GarbageMax();
  const bool wanted = live * 100 < room * (100 - garbage_max);
  if (!wanted && !BUGGIFY(kBitcaskMergeAtOnce)) return SegmentNumber();
  const bool oldest_next = merges_ % kOldestEvery == kOldestEvery - 1;
  return oldest_next || garbage_percent < garbage_max ? oldest : emptiest;
}

bool SegmentMerger::Begin() {
  victim_ = Choose();
  if (victim_ == SegmentNumber()) {
    owed_ = std::min(owed_, OwedMax());
    return false;
  }
  DECISION(kWholeNode, "merges Bitcask segment {}, which has {} live bytes", victim_,
           directory_->WeightOf(victim_).live);
  if (directory_->WeightOf(victim_).none()) {
    AllCopied();
  } else {
    copier_.Begin(victim_);
    phase_ = Phase::kCopying;
  }
  return true;
}

void SegmentMerger::Copy() {
  owed_ -= std::min(owed_, copier_.CopyGroup());
  if (!copier_.done()) return;
  if (!copier_.met_damage()) return AllCopied();
  DECISION(kWholeNode, "salvages the damaged Bitcask segment {}", victim_);
  segments_->Find(victim_)->damaged = true;
  salvager_.Begin(victim_);
  phase_ = Phase::kSalvaging;
}

// What made the rest of it dead may itself not be durable yet.
void SegmentMerger::AllCopied() {
  free_after_ = writer_->last_added();
  writer_->Flush({});
  phase_ = Phase::kCopied;
}

void SegmentMerger::Free() {
  DECISION(kWholeNode,
           "frees Bitcask segment {}: its copies end in group {}, and group {} is durable", victim_,
           free_after_, writer_->durable());
  phase_ = Phase::kFreeing;
  hints_->Remove(victim_);
  segments_->Free(victim_, [this](const absl::Status& durable) {
    if (!durable.ok()) return writer_->Fail(durable);
    phase_ = Phase::kResting;
    ++merges_;
    Kick();
  });
}

}  // namespace paxosstore::storage::bitcask
