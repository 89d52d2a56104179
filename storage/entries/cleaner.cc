#include "storage/entries/cleaner.h"

#include <algorithm>
#include <vector>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "storage/entries/state_record.h"
#include "storage/entries/value_record.h"
#include "storage/log/entry_codec.h"

namespace paxosstore::storage {
namespace {

// Looked through for each byte appended, or for each that became garbage if that is more: what is
// deleted is to come back, though a deletion appends next to nothing. With half of the log garbage,
// four bytes looked through are two copied and four freed: more than the three that were appended.
constexpr uint64_t kBytesPerByte = 4;
// Looked through in one step, give or take a group; more if more was appended since the last one.
constexpr auto kStepBytes = THRESHOLD(kCleanedBytes, uint64_t{64} << 10);
// Closed segments that are left alone, however little is live in them.
constexpr uint64_t kClosedMin = 2;
// So many segments' worth of looking through is owed at most while there is room.
constexpr uint64_t kSegmentsOwedMax = 4;
// So much garbage is borne at most when the disk is nearly full.
constexpr uint32_t kGarbageWhenShort = 10;

}  // namespace

// On a full disk nothing may be appended that would go on with the cleaning: all of it is owed.
uint64_t Cleaner::OwedMax() const {
  const uint64_t segments = short_of_room_ ? log_->segments().size() : 0;
  return std::max(kSegmentsOwedMax, segments) * options_.segment_bytes;
}

void Cleaner::Owe(uint64_t appended, uint64_t garbage) {
  const uint64_t owed = owed_ + kBytesPerByte * std::max(appended, garbage);
  owed_ = std::max(owed_, std::min(owed, OwedMax()));
  appended_ += appended;
}

void Cleaner::SetShortOfRoom(bool is_short) {
  short_of_room_ = is_short;
  if (is_short) owed_ = OwedMax();
  if (is_short || IsRemovingDamage()) StepSoon();
}

void Cleaner::StepSoon() {
  executor_->Post(alive_.Guard([this] { Step(); }));
}

bool Cleaner::Wanted() const {
  const uint64_t closed = log_->segments().size() - 1;
  if (BUGGIFY(kCleanAtOnce)) return true;
  if (closed <= kClosedMin) return false;
  const uint32_t garbage_max = short_of_room_ ? kGarbageWhenShort : 100;
  const uint64_t live_percent_min = 100 - std::min(options_.garbage_percent_max, garbage_max);
  return directory_->usage().total_live_bytes() * 100 <
         closed * options_.segment_bytes * live_percent_min;
}

// On a nearly full disk the damage stays, because a new segment and the copies might not fit.
bool Cleaner::IsRemovingDamage() const {
  return options_.repair && !short_of_room_ && !log_->segments().empty() &&
         log_->segments().front().number <= damaged_;
}

void Cleaner::CheckSuspects() {
  for (const LiveSegment& segment : log_->segments()) {
    if (suspects_.contains(segment.number) && segment.slot.damaged && !hints_->HasHint(segment))
      damaged_ = std::max(damaged_, segment.number);
  }
  suspects_.clear();
}

void Cleaner::ScrubNewestSegment() {
  if (!options_.repair || log_->failed() || log_->segments().empty()) return;
  const LiveSegment& segment = log_->segments().back();
  if (segment.number <= damaged_) return;
  if (std::exchange(scrub_segment_, segment.number) != segment.number ||
      scrub_offset_ >= segment.end)
    scrub_offset_ = kFirstGroupAt;
  SegmentReader reader(&segment.slot, log_->mark());
  for (const uint64_t end = std::min(segment.end, scrub_offset_ + kStepBytes.value());
       scrub_offset_ < end;) {
    const absl::StatusOr<std::optional<SegmentReader::Group>> group =
        reader.ReadGroup(scrub_offset_);
    if (!group.ok() && !absl::IsDataLoss(group.status())) return;
    if (!group.ok() || !group->has_value() || (*group)->header.segment != segment.number) {
      DECISION(kWholeNode, "finds damage at offset {} of {}", scrub_offset_, segment.slot.name);
      segment.slot.damaged = true;
      NoteDamage(segment.number);
      return StepSoon();
    }
    scrub_offset_ = AlignGroup((*group)->header.end());
  }
}

void Cleaner::Step() {
  if (!suspects_.empty()) CheckSuspects();
  if (IsRemovingDamage()) log_->CloseSegment(damaged_);
  const uint64_t earned = kBytesPerByte * std::exchange(appended_, 0);
  const uint64_t step = earned > kStepBytes ? earned : kStepBytes.value();
  while (!log_->failed() && log_->segments().size() > 1) {
    if (free_after_.has_value()) {
      if (!FreeIfDone()) return;
      continue;
    }
    const SegmentNumber oldest = log_->segments().front().number;
    if (directory_->usage().live_bytes(oldest) == 0) {
      SOMETIMES(kCleanerFoundNothingLive);
      DECISION(kWholeNode, "finds nothing live in log segment {}", oldest);
      FinishSegment();
      continue;
    }
    if (IsRemovingDamage()) {
      owed_ = std::max(owed_, step);
    } else if (owed_ == 0 || !Wanted()) {
      return;
    }
    const Sequence before = log_->last();
    absl::Status copied = CopySome(BUGGIFY(kCleanOneGroup) ? 1 : step);
    // A salvaged segment has gaps, also on a node that is no member yet and cannot mend objects.
    if (absl::IsDataLoss(copied) && (mend_ || options_.repair)) copied = CopyByObject();
    if (!copied.ok()) log_->Fail(copied);
    if (free_after_.has_value()) continue;
    if (log_->last() == before) StepSoon();  // nothing becomes durable that would go on with it
    return;
  }
}

// What made the segment's records dead may itself still be in flight: wait for everything appended
// so far.
void Cleaner::FinishSegment() {
  free_after_ = log_->last();
  reader_.reset();
  offset_ = kFirstGroupAt;
}

bool Cleaner::FreeIfDone() {
  if (log_->durable() < *free_after_ && !PLANTED_BUG(kCleanerFreesEarly)) {
    SOMETIMES(kCleanerWaited);
    return false;
  }
  DECISION(kWholeNode,
           "frees log segment {}: its copies end at record {}, and record {} is durable",
           log_->segments().front().number, free_after_, log_->durable());
  const bool is_damaged = log_->segments().front().number == damaged_;
  log_->FreeOldest(*std::exchange(free_after_, std::nullopt));
  if (is_damaged) log_->Seal();  // A start reads the segment until a group declares it free.
  directory_->usage().FreeBefore(log_->segments().front().number);
  return true;
}

absl::Status Cleaner::CopySome(uint64_t step) {
  const LiveSegment& segment = log_->segments().front();
  if (!reader_.has_value()) reader_.emplace(&segment.slot, log_->mark());
  for (uint64_t done = 0; done < step && owed_ > 0 && offset_ < segment.end;) {
    ASSIGN_OR_RETURN(const std::optional<SegmentReader::Group> group, reader_->ReadGroup(offset_));
    if (!group.has_value()) return DamageError(segment.slot.name, offset_, reader_->why());
    if (group->header.segment != segment.number) {
      return DamageError(segment.slot.name, offset_, "commit group belongs to another segment");
    }
    RETURN_IF_ERROR(CopyGroup(*group));
    const uint64_t next = AlignGroup(group->header.end());
    done += next - offset_;
    owed_ -= std::min(owed_, next - offset_);
    offset_ = next;
  }
  if (offset_ < segment.end) return absl::OkStatus();
  if (directory_->usage().live_bytes(segment.number) > 0) {
    return DamageError(segment.slot.name, kFirstGroupAt,
                       "records that are still needed are missing");
  }
  FinishSegment();
  return absl::OkStatus();
}

// The segment cannot be read through, so it cannot say what is live in it: the directory can. All
// at once, since it is rare.
absl::Status Cleaner::CopyByObject() {
  SOMETIMES(kCleanerMended);
  const SegmentNumber segment = log_->segments().front().number;
  DECISION(kWholeNode, "cleans the damaged log segment {} object by object", segment);
  damaged_ = std::max(damaged_, segment);
  const auto is_in_segment = [&](const KeptEntry& kept) { return kept.at.segment == segment; };
  for (uint64_t i = 0; i < directory_->size(); ++i) {
    Directory::Object& object = directory_->object(i);
    CopyReadableEntries(object, segment);
    directory_->ReleaseIn(object, segment);
    if (!RestsOn(object.state(), segment)) continue;
    const absl::Status copied = CopyObject(object);
    if (absl::IsDataLoss(copied) && mend_) {
      mend_(object);
      // Memory may have had a newer entry. Then the damaged one has just become one that is kept.
      SOMETIMES_IF(std::ranges::any_of(directory_->kept(object).list(), is_in_segment),
                   kCleanerReleasedDamagedEntry);
      directory_->ReleaseIn(object, segment);
    } else if (!copied.ok()) {
      return copied;
    }
  }
  FinishSegment();
  return absl::OkStatus();
}

// Copies the object's kept entries out of a damaged segment, because the engine may still need
// them.
void Cleaner::CopyReadableEntries(Directory::Object& object, SegmentNumber segment) {
  std::string bytes;
  for (const KeptEntry& kept : std::vector<KeptEntry>(directory_->kept(object).list())) {
    if (kept.at.segment != segment) continue;
    const absl::StatusOr<RecordView> record = log_->Read(kept.at, &bytes);
    if (!record.ok()) continue;
    const absl::StatusOr<std::string_view> value = ValueInside(*record, object.name(), kept.entry);
    if (value.ok()) CopyIfKept(*record, object.name(), kept.entry, *value);
  }
}

absl::Status Cleaner::CopyGroup(const SegmentReader::Group& group) {
  RecordCursor cursor(group.payload, group.header.segment,
                      uint64_t{group.header.offset} + kHeaderBytes);
  while (std::optional<RecordView> record = cursor.Next()) {
    if (record->type != RecordType::kIncarnation) RETURN_IF_ERROR(CopyRecord(*record));
  }
  return absl::OkStatus();
}

absl::Status Cleaner::CopyRecord(const RecordView& record) {
  if (HoldsState(record.type)) return CopyState(record);
  const std::optional<KeptRecord> kept = DecodeKept(record.payload);
  if (!kept.has_value()) return log_->Damage(record.location, "record is malformed");
  CopyIfKept(record, kept->object, kept->entry, kept->value);
  return absl::OkStatus();
}

// Only this very record's entry, so that a step stays small however many the object keeps.
void Cleaner::CopyIfKept(const RecordView& record, std::string_view object, EntryId entry,
                         std::string_view value) {
  Directory::Object* found = directory_->Find(object);
  const Location* kept = found == nullptr ? nullptr : directory_->kept(*found).Find(entry);
  if (kept == nullptr || *kept != record.location) return;
  DECISION(object, "copies the kept entry {} out of log segment {}", entry,
           record.location.segment);
  scratch_.clear();
  EncodeKept({object, entry, value}, scratch_);
  const KeptEntry copy = {entry, log_->Append(RecordType::kKept, scratch_, Done())};
  hints_->NoteKept(*found, copy);
  directory_->Keep(*found, copy);
}

// Most records are garbage, which the name alone reveals.
absl::Status Cleaner::CopyState(const RecordView& record) {
  Directory::Object* const object = directory_->Find(ObjectOfState(record.payload));
  if (object == nullptr) return absl::OkStatus();
  const bool is_needed = RestsOn(object->state(), record.location.segment);
  CHECK(is_needed || object->newest() != record.location || object->state().removed());
  if (!is_needed && directory_->kept(*object).empty()) return absl::OkStatus();
  const std::optional<StateRecord> state = DecodeState(record.payload);
  if (!state.has_value()) return log_->Damage(record.location, "record is malformed");
  for (const EntryId entry : {state->chosen, state->chosen.Next()}) {
    const std::optional<std::string_view> value = InsideValue(*state, entry);
    if (value.has_value()) CopyIfKept(record, state->object, entry, *value);
  }
  if (!is_needed) return absl::OkStatus();
  SOMETIMES(kCleanerMovedObject);
  DECISION(state->object, "moves its state out of log segment {}: entry {}, promise {}, vote {}",
           record.location.segment, object->state().chosen, object->state().promised,
           object->state().accepted);
  if (PLANTED_BUG(kCleanerCopiesOldState)) {
    directory_->Update(*object, StateOf(*state, record.location));
  }
  return CopyObject(*object);
}

bool Cleaner::RestsOn(const ObjectLogState& state, SegmentNumber segment) const {
  bool rests = false;
  ForEachRecordOf(state, [&](const Location& at) { rests = rests || at.segment == segment; });
  return rests;
}

// The whole state in one record: afterwards nothing of the object is in an old segment.
absl::Status Cleaner::CopyObject(Directory::Object& object) {
  ObjectLogState state = object.state();
  StateRecord copy = Describe(object.name(), state);
  if (PLANTED_BUG(kCleanerForgetsPromise)) copy.promised = copy.accepted;
  std::string chosen, accepted;
  const std::string_view name = object.name();
  RETURN_IF_ERROR(Inside(name, state.chosen, state.chosen_value, &chosen, &copy.chosen_value));
  RETURN_IF_ERROR(
      Inside(name, state.chosen.Next(), state.accepted_value, &accepted, &copy.accepted_value));
  DECISION(name, "writes a copy of its state: entry {}, promise {}, vote {}", copy.chosen,
           copy.promised, copy.accepted);
  scratch_.clear();
  EncodeState(copy, scratch_);
  state = StateOf(copy, log_->Append(RecordType::kSnapshot, scratch_, Done()));
  hints_->NoteState(object, state);
  directory_->Update(object, state);
  return absl::OkStatus();
}

// Reads the value's record into `*bytes`, which `*stored` then refers to.
absl::Status Cleaner::Inside(std::string_view object, EntryId entry, const ValueRef& ref,
                             std::string* bytes, StoredValue* stored) {
  if (!ref.present()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordView record, log_->Read(ref.at, bytes));
  const absl::StatusOr<std::string_view> value = ValueInside(record, object, entry);
  if (!value.ok()) return log_->Damage(ref.at, std::string(value.status().message()));
  stored->where = StoredValue::Where::kInside;
  stored->bytes = *value;
  return absl::OkStatus();
}

}  // namespace paxosstore::storage
