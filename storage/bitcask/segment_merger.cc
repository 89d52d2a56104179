#include "storage/bitcask/segment_merger.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::bitcask {
namespace {

// Of a step, in bytes moved; to look at an element costs as much as to move a few.
constexpr auto kBudget = THRESHOLD(kBitcaskMergedBytes, int64_t{256} << 10);
constexpr int64_t kLookCost = 100;

// Of so many merges one takes the oldest segment.
constexpr uint64_t kOldestEvery = 4;
// So much garbage is borne at most when the disk is nearly full, in percent.
constexpr uint64_t kGarbageWhenShort = 10;
// So many writes' worth may be copied, but not yet durable: it waits in memory.
constexpr uint64_t kWritesPendingMax = 8;

}  // namespace

void Copier::Begin(SegmentNumber segment) {
  segment_ = segment;
  at_ = engine_log::kFirstGroup;
  end_ = segments_->Find(segment)->end;
  met_damage_ = false;
}

uint64_t Copier::CopyGroup() {
  const Place place{segment_, engine_log::AlignGroup(at_)};
  std::string bytes;
  std::optional<engine_log::GroupHeader> header;
  if (segments_->Read(segment_, place.offset, engine_log::kGroupHeaderBytes, &bytes).ok()) {
    header = DecodeGroupHeader(bytes, segments_->mark(), place);
  }
  const uint64_t first = place.offset + engine_log::kGroupHeaderBytes;
  if (!header.has_value() || !segments_->Read(segment_, first, header->payload, &payload_).ok()) {
    DECISION(kWholeNode, "cannot read the group at offset {} of segment {} to merge it",
             place.offset, segment_);
    met_damage_ = true;
    at_ = end_;
    return 0;
  }
  const bool sound =
      ReadRecords(payload_, {segment_, first}, [this](const Record& record) { Gather(record); });
  if (!sound || payload_.size() < header->payload) met_damage_ = true;
  for (const auto& [object, needed] : needed_) Copy(*directory_->Find(object), needed);
  needed_.clear();
  at_ = header->end();
  return at_ - place.offset;
}

void Copier::Gather(const Record& record) {
  const Object* object = directory_->Find(record.foot.object);
  if (object == nullptr) return;
  Needed& needed = needed_[record.foot.object];
  if (object->segment == segment_ && object->offset == record.place.offset) needed.foot = true;
  if (object->present()) GatherOps(*object, record, needed);
}

void Copier::GatherOps(const Object& object, const Record& record, Needed& needed) {
  const bool sound = ReadOps(record, [&](const PlacedOp& placed) {
    Element* element = object.index->Find(placed.op.name);
    if (element == nullptr) return;
    const Element::State& state = element->state();
    const bool here = state.segment == segment_ && state.offset == placed.offset;
    if (!here && !(state.live && PLANTED_BUG(kBitcaskMergeOverwrites))) return;
    const bool hides = MayHide(state.origin) && !PLANTED_BUG(kBitcaskTombstoneDropped);
    if (!state.live && !hides && !object.index->held()) {
      DECISION(object.name(),
               "drops the tombstone of element {} from segment {}; its value was in segment {}",
               element->name(), segment_, state.origin);
      needed.forgotten.push_back(element);
      return;
    }
    needed.elements.emplace_back(element, placed.op.value);
    needed.bytes += placed.length + RecordWriter::kOpBytesMax;
  });
  if (!sound) met_damage_ = true;
}

void Copier::Copy(Object& object, const Needed& needed) {
  if (!object.present()) {
    if (needed.foot) CopyDrop(object);
    return;
  }
  for (Element* tombstone : needed.forgotten) {
    CHECK(!MayHide(tombstone->state().origin));
    directory_->Forget(object, tombstone);
  }
  if (needed.elements.empty() && !needed.foot) return;
  directory_->TakeFoot(object);
  recorder_.Begin(RecordWriter::FootBytesMax(object) + needed.bytes);
  for (const auto& [element, value] : needed.elements) {
    const Element::State state = element->state();
    DECISION(object.name(), "copies element {} out of segment {}; the index has it in segment {}",
             element->name(), segment_, state.segment);
    CHECK_EQ(state.segment, segment_);  // not overwritten since
    if (state.live) {
      recorder_.CopyPut(object, element, value);
    } else {
      recorder_.Delete(object, state.version, element->name(), state.origin);
    }
  }
  recorder_.Finish(object, RecordFoot::Type::kCopy);
}

void Copier::CopyDrop(Object& object) {
  if (!MayHide(object.origin)) return directory_->Erase(&object);
  recorder_.CopyFoot(object);
}

bool Copier::MayHide(SegmentNumber origin) const {
  for (const auto& [number, segment] : segments_->table()) {
    if (number != segment_) return number <= origin;
  }
  return false;
}

void Salvager::Begin(SegmentNumber segment) {
  segment_ = segment;
  object_.clear();
  element_.clear();
}

bool Salvager::Step() {
  int64_t budget = kBudget;
  const auto& objects = directory_->objects();
  for (auto at = objects.From(object_); at != objects.end(); ++at) {
    Object& object = **at;
    if (object.name() != object_) element_.clear();
    object_ = std::string(object.name());
    if (budget <= 0 || !MoveElements(object, &budget)) return true;
    if (object.segment == segment_) recorder_.CopyFoot(object);
  }
  return false;
}

// False if the budget did not suffice.
bool Salvager::MoveElements(Object& object, int64_t* budget) {
  const auto& names = object.index->names();
  *budget -= kLookCost;
  for (auto at = names.From(element_); at != names.end(); ++at) {
    Element* element = *at;
    if (CROSSES(kBitcaskMergedBytes, *budget <= 0)) {
      element_ = std::string(element->name());
      return false;
    }
    *budget -= kLookCost;
    if (element->state().segment != segment_) continue;
    *budget -= element->state().length;
    if (MoveElement(object, element)) continue;
    DECISION(object.name(), "gives up its elements: one in segment {} is unreadable", segment_);
    give_up_(object);
    return true;
  }
  return true;
}

bool Salvager::MoveElement(Object& object, Element* element) {
  const Element::State state = element->state();
  std::string value;
  if (state.live && !reader_->ReadFromDisk(element->name(), state, &value).ok()) return false;
  directory_->TakeFoot(object);
  recorder_.Begin(RecordWriter::FootBytesMax(object) + RecordWriter::kOpBytesMax + state.length);
  if (state.live) {
    recorder_.CopyPut(object, element, value);
  } else {
    recorder_.Delete(object, state.version, element->name(), state.origin);
  }
  recorder_.Finish(object, RecordFoot::Type::kCopy);
  return true;
}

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
  if (short_of_room_) return segments_->file_bytes();
  // Writes keep their credit until they are durable, because only then can they be merged.
  return kWritesPendingMax * options_.flush_bytes + writer_->pending_bytes() * 200 / GarbageMax();
}

// Three merges of four free this part of what they look through, so twice its inverse is enough to
// keep up.
void SegmentMerger::Owe(uint64_t written, uint64_t garbage) {
  const uint64_t times = (200 + GarbageMax() - 1) / GarbageMax();
  // A burst of writes can outrun the merger, so the credit is reduced to OwedMax only when Begin
  // finds nothing to merge.
  const uint64_t kept = std::min(owed_, std::max(OwedMax(), segments_->file_bytes()));
  owed_ = std::max(owed_, kept + times * std::max(written, garbage));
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
