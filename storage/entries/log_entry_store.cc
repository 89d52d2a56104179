#include "storage/entries/log_entry_store.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/prefetch.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "storage/entries/hint_reader.h"
#include "storage/entries/replay.h"
#include "storage/entries/state_record.h"
#include "storage/entries/value_record.h"
#include "storage/log/log_recovery.h"
#include "storage/log/quarantine.h"

namespace paxosstore::storage {
namespace {

// What the disk had no room for is written again after so long.
constexpr Duration kRetryForRoom = Milliseconds(200);
// The file `memory` names the end of the log at most so long after it has moved.
constexpr Duration kEndNamedAfter = Seconds(1);
// Copying a larger record would stall the executor, even from the page cache.
constexpr auto kReadInlineMax = THRESHOLD(kInlineReadBytes, uint32_t{1} << 20);

RecordType TypeOf(EntryRecord::Kind kind) {
  switch (kind) {
    case EntryRecord::Kind::kPromise:
      return RecordType::kPromise;
    case EntryRecord::Kind::kAccept:
      return RecordType::kAccept;
    case EntryRecord::Kind::kRemoved:
      return RecordType::kSnapshot;
    case EntryRecord::Kind::kChosen:
      break;
  }
  return RecordType::kChosen;
}

bool IsValid(const StoreHandle& handle, const Directory& directory) {
  return handle.place != nullptr && handle.removals == directory.some().erased;
}

Directory::Object* Find(std::string_view name, StoreHandle* handle, Directory& directory) {
  if (!IsValid(*handle, directory)) *handle = {directory.Find(name), directory.some().erased};
  return static_cast<Directory::Object*>(handle->place);
}

Directory::Object& FindOrAdd(std::string_view name, StoreHandle* handle, Directory& directory) {
  if (handle == nullptr) return directory.FindOrAdd(name);
  if (!IsValid(*handle, directory)) *handle = {&directory.FindOrAdd(name), directory.some().erased};
  return *static_cast<Directory::Object*>(handle->place);
}

// Returns nullopt unless `record` holds a well-formed value of this entry.
std::optional<std::string_view> VerifiedValue(const std::optional<RecordView>& record,
                                              std::string_view object, EntryId entry) {
  if (!record.has_value()) return std::nullopt;
  const absl::StatusOr<std::string_view> encoded = ValueInside(*record, object, entry);
  ValueView value;
  if (!encoded.ok() || !ParseValue(*encoded, &value)) return std::nullopt;
  return *encoded;
}

LogState Forgotten() {
  LogState state;
  state.recovering = true;
  return state;
}

EntryStore::Summary Summarize(const Directory::Object& object) {
  const ObjectLogState state = object.state();
  const ValueRef& newest = state.newest_value();
  return {object.name(),
          state.chosen,
          state.chosen_value.live_keys,
          state.pending(),
          state.chosen_value.elements,
          state.recovering,
          object.IsTombstone(),
          newest.live_keys,
          newest.expiry.keys,
          state.accepted_value.present(),
          state.fingerprint};
}

absl::Status CheckNothingIsGone(const Directory& directory, const RecoveredLog& log) {
  const uint64_t oldest = log.segments.empty() ? 1 : log.segments.front().number.value();
  const SegmentNumber first_used = directory.usage().first_live();
  if (first_used == SegmentNumber() || first_used.value() >= oldest) return absl::OkStatus();
  return absl::DataLossError("segment " + ToString(first_used) + " is missing but still needed");
}

// What rests on a segment that could not be found is not there.
void ForgetWhatIsGone(const std::vector<LiveSegment>& segments, Directory& directory) {
  const auto is_here = [&segments](SegmentNumber number) {
    return std::ranges::binary_search(segments, number, {}, &LiveSegment::number);
  };
  for (uint64_t i = 0; i < directory.size(); ++i) {
    Directory::Object& object = directory.object(i);
    for (const KeptEntry& kept : std::vector<KeptEntry>(directory.kept(object).list())) {
      if (!is_here(kept.at.segment)) directory.ReleaseIn(object, kept.at.segment);
    }
    // If the log holds only old entries of an object and no record of its state, that record was
    // lost.
    bool whole = object.state().written();
    ForEachRecordOf(object.state(),
                    [&](const Location& at) { whole = whole && is_here(at.segment); });
    if (whole) continue;
    DECISION(object.name(), "forgets its state, which was in a lost segment");
    ObjectLogState nothing;
    nothing.recovering = true;
    directory.Update(object, nothing);
  }
}

const absl::Status& ErrorOf(const absl::Status& status) { return status; }
template <typename T>
const absl::Status& ErrorOf(const absl::StatusOr<T>& result) {
  return result.status();
}

// Returns the result of `read`. A store that repairs itself gives up its votes if it finds damage,
// which a transient I/O error must not cause. So it reads again until it gets the same error twice.
auto ReadUntilSure(const StoreOptions& options, const auto& read) {
  constexpr int kReadingsMax = 4;
  absl::Status previous;
  for (int reading = 1;; ++reading) {
    auto result = read();
    const absl::Status& error = ErrorOf(result);
    if (!options.repair || !absl::IsDataLoss(error) || error == previous || reading == kReadingsMax)
      return result;
    previous = error;
  }
}

}  // namespace

LogEntryStore::LogEntryStore(Disk* disk, Executor* executor, const StoreOptions& options,
                             Found found, StoredMemory memory)
    : disk_(disk),
      executor_(executor),
      repair_(options.repair),
      keep_votes_(options.keep_votes),
      format_to_write_(options.format_to_write),
      raise_format_(options.raise_format),
      free_bytes_min_(options.free_bytes_min),
      spare_bytes_(options.spare_segments * options.segment_bytes),
      has_room_(disk->FreeBytes() >= options.free_bytes_min),
      memory_file_(disk),
      memory_(std::move(memory)),
      directory_(std::move(found.directory)),
      log_(disk, executor, options, std::move(found.log)),
      hints_(disk, executor, directory_.get(), &log_, options, std::move(found.hinted)),
      cleaner_(directory_.get(), &log_, &hints_, executor, options) {
  log_.ListSlotsIn(
      [this](std::vector<ListedSlot> slots, Done durable) {
        memory_.log_end.slots = std::move(slots);
        WriteMemory(std::move(durable));
      },
      memory_.log_end.slots);
  log_.set_on_durable([this] {
    LookForRoom();
    NameEndSoon();
    cleaner_.NoteDamage(hints_.damaged());
    cleaner_.Step();
    hints_.Step();
  });
}

// That something is lost has to be known before anything is written behind it.
void LogEntryStore::Start(Done opened) {
  auto start_log = [this, opened = std::move(opened)](const absl::Status& remembered) mutable {
    if (!remembered.ok()) return std::move(opened)(remembered);
    log_.Start([this, opened = std::move(opened)](const absl::Status& status) mutable {
      opened_ = status.ok();
      if (opened_) hints_.Start();
      if (opened_ && memory_.whole_from != SegmentNumber()) RecordForgotten();
      std::move(opened)(status);
    });
  };
  if (memory_.generations.announced) return start_log(absl::OkStatus());
  if (memory_damaged_) CopyToQuarantine(disk_, std::string(MemoryFile::kName));
  WriteMemory(std::move(start_log));
}

void LogEntryStore::WriteMemory(Done durable) {
  memory_.number = memory_.number.Next();
  // Until the log has started, its last records may be only in the page cache.
  if (opened_) memory_.log_end.upto = log_.durable_content();
  SOMETIMES_IF(!opened_ && memory_.log_end.upto < log_.durable_content(), kUnsyncedLogEndNotNamed);
  auto written = [this, number = memory_.number,
                  durable = std::move(durable)](absl::Status status) mutable {
    if (status.ok()) log_.NameMemory(number);
    if (!absl::IsResourceExhausted(status)) return std::move(durable)(std::move(status));
    // What it says by then holds what it says now.
    SOMETIMES(kMemoryAwaitedRoom);
    executor_->After(kRetryForRoom, alive_.Guard([this, durable = std::move(durable)]() mutable {
      WriteMemory(std::move(durable));
    }));
  };
  memory_file_.Write(memory_, std::move(written));
}

// An older state of the log's last file looks like a log that ended there, unless something else
// says that it went on. The file `memory` keeps its number: whoever has the one before only knows
// less of the end.
void LogEntryStore::NameEndSoon() {
  const bool is_named = log_.durable_content() <= memory_.log_end.upto;
  if (is_named || end_is_named_soon_ || PLANTED_BUG(kEndOfLogNotNamed)) return;
  end_is_named_soon_ = true;
  executor_->After(kEndNamedAfter, alive_.Guard([this] {
    end_is_named_soon_ = false;
    memory_.log_end.upto = log_.durable_content();
    DECISION(kWholeNode, "notes in the file `memory` that the log reaches record {}",
             memory_.log_end.upto);
    memory_file_.Write(memory_, [this](const absl::Status& status) {
      if (!status.ok()) memory_.log_end.upto = Sequence();  // the next record is a reason to retry
    });
  }));
}

void LogEntryStore::WriteGenerations(const Generations& generations, Done durable) {
  memory_.generations = generations;
  WriteMemory(std::move(durable));
}

void LogEntryStore::Write(const EntryRecord& record, Done durable) {
  Spend(kRecordCost);
  if (record.value != nullptr)
    Spend(kByteCost, record.value->payload.size() + record.value->effects.size());
  Directory::Object& object = FindOrAdd(record.object, record.handle, *directory_);
  Prefetch(&object);
  Append(object,
         {record.kind, record.object, record.entry, record.previous_is_chosen, record.promised,
          record.accepted, Inside(record.value), record.recovering,
          record.value == nullptr ? ProposalId() : record.value->id},
         std::move(durable));
}

RowMemory& LogEntryStore::WriteVote(std::string_view name, StoreHandle* handle, const RowVote& vote,
                                    const ValueView& value) {
  Spend(kRecordCost);
  Directory::Object& object = FindOrAdd(name, handle, *directory_);
  Append(object,
         {EntryRecord::Kind::kAccept, name, vote.entry, vote.previous_is_chosen, vote.ballot,
          vote.ballot, Inside(value), /*recovering=*/false, value.id},
         Done());
  return object.memory();
}

[[gnu::always_inline]] inline void LogEntryStore::Append(Directory::Object& object,
                                                         const StateChange& change,
                                                         Done&& durable) {
  CHECK_MSG(opened_, "written to before the incarnation is durable");
  const bool accepts = change.kind == EntryRecord::Kind::kAccept;
  const bool chooses = change.kind == EntryRecord::Kind::kChosen;
  ObjectLogState next = object.state();
  Follow(change, next);
  StateRecord stored = Describe(change.object, next);
  stored.previous_is_chosen = change.previous_is_chosen;
  if (accepts) stored.accepted_value = change.value;
  if (chooses) stored.chosen_value = change.value;
  scratch_.clear();
  EncodeState(stored, scratch_);
  next.newest = log_.Append(TypeOf(change.kind), scratch_, std::move(durable));
  if (accepts) next.accepted_value.at = next.newest;
  if (chooses) next.chosen_value.at = next.newest;
  const uint64_t live = directory_->usage().total_live_bytes() + next.newest.length;
  hints_.NoteState(object, next);
  directory_->Update(object, next);
  if (change.kind == EntryRecord::Kind::kRemoved) {
    hints_.CopyDeferred(directory_->object(directory_->size() - 1));  // Erase moves this object.
    directory_->Erase(object);
  }
  const uint64_t still_live = directory_->usage().total_live_bytes();
  cleaner_.Owe(next.newest.length, live - std::min(live, still_live));
  hints_.Owe(next.newest.length);
}

void LogEntryStore::WriteState(std::string_view name, const LogState& state, Done durable) {
  CHECK_MSG(opened_, "written to before the incarnation is durable");
  Directory::Object& object = directory_->FindOrAdd(name);
  CHECK_MSG(!object.state().written(), std::string(name));
  Restate(object, state, std::move(durable));
  cleaner_.Owe(object.state().newest.length, 0);
  hints_.Owe(object.state().newest.length);
}

// Space is won back some way beyond what is needed, or each write that fits would fill it again.
void LogEntryStore::LookForRoom() {
  const uint64_t free = disk_->FreeBytes();
  has_room_ = free >= free_bytes_min_;
  // What the log takes again afterwards must not make it short once more.
  const uint64_t taken = std::min(free, short_of_room_ ? spare_bytes_ : 0);
  if (short_of_room_ == ((free - taken) / 2 < free_bytes_min_)) return;
  short_of_room_ = !short_of_room_;
  DECISION(kWholeNode, "is {} of disk space: {} bytes are free",
           short_of_room_ ? "short" : "no longer short", free);
  log_.SetShortOfRoom(short_of_room_);
  cleaner_.SetShortOfRoom(short_of_room_);
  if (on_short_of_room_) on_short_of_room_(short_of_room_);
}

// Once it was found full, nothing that is written may tell when it is not any more.
bool LogEntryStore::HasRoom() {
  if (!has_room_) LookForRoom();
  return has_room_;
}

Quarantine LogEntryStore::quarantine() const { return ListQuarantine(disk_); }

void LogEntryStore::EmptyQuarantine(const std::vector<std::string>& files) {
  for (const std::string& name : files) disk_->Remove(name).IgnoreError();
  disk_->SyncDirectory([](const absl::Status&) {});  // what comes back is found again
}

// The host goes on to announce it, and after a crash it is to remember that it has to.
bool LogEntryStore::Forget(std::string_view name) {
  if (!repair_) {
    SOMETIMES(kForgettingRefused);
    log_.Fail(absl::DataLossError("object " + std::string(name) + " is damaged"));
    return false;
  }
  if (memory_.generations.announced) {
    memory_.generations.announced = false;
    WriteMemory([](const absl::Status&) {});
  }
  DECISION(name, "forgets its damaged state");
  ReplaceDamaged(directory_->FindOrAdd(name), Forgotten());
  return true;
}

// Writes a record for each object that the start has marked as recovering only in memory. Without a
// record, such an object would be unknown after the next restart, and would inherit the state of
// its slot's default object.
void LogEntryStore::RecordForgotten() {
  for (uint64_t i = 0; i < directory_->size(); ++i) {
    if (directory_->object(i).state().written()) continue;
    SOMETIMES(kForgottenObjectRecorded);
    Restate(directory_->object(i), Forgotten(), Done());
  }
}

void LogEntryStore::SetHooks(EntryStoreHooks hooks) {
  if (!repair_) return;
  hooks_ = std::move(hooks);
  cleaner_.set_mend([this](Directory::Object& object) { Mend(object); });
}

uint64_t LogEntryStore::Scrub(std::string_view name) {
  Directory::Object* object = directory_->Find(name);
  if (object == nullptr) return 0;
  ObjectLogState state = object->state();
  if (state.LacksFingerprint()) {
    const auto value = LoadValue(name, state.newest_entry(), state.newest_value().at);
    if (value.ok()) state.fingerprint = FingerprintOf(name, state.newest_entry(), (*value)->id);
    directory_->Update(*object, state);
  }
  if (!repair_) return 0;
  uint64_t bytes = uint64_t{state.chosen_value.at.length} + state.accepted_value.at.length;
  for (const EntryId entry : HeldEntries(name)) {
    if (entry == state.chosen) break;  // below, with the rest of the state
    bytes += directory_->kept(*object).Find(entry)->length;
    if (absl::IsDataLoss(LoadEntry(name, entry).status())) {
      DECISION(name, "drops the damaged entry {}, which it kept for the engine", entry);
      directory_->Release(*object, entry);  // copied from others, if the engine still needs it
      cleaner_.StepSoon();
    }
  }
  if (absl::IsDataLoss(Load(name).status())) Mend(*object);
  return bytes;
}

void LogEntryStore::Mend(Directory::Object& object) {
  const std::optional<LogState> state = hooks_.recall(object.name());
  if (state.has_value()) {
    SOMETIMES(kObjectRecalled);
    DECISION(object.name(), "rewrites its damaged record from memory, at entry {}", state->chosen);
    return ReplaceDamaged(object, *state);
  }
  SOMETIMES(kObjectForgotten);
  if (Forget(object.name())) hooks_.on_forgotten();
}

void LogEntryStore::ReplaceDamaged(Directory::Object& object, const LogState& state) {
  const ObjectLogState old = object.state();
  cleaner_.NoteDamage(old.chosen_value.at.segment);
  cleaner_.NoteDamage(old.accepted_value.at.segment);
  Restate(object, state, Done());
}

void LogEntryStore::Restate(Directory::Object& object, const LogState& state, Done durable) {
  StateRecord record;
  record.object = object.name();
  record.chosen = state.chosen;
  record.chosen_value = Inside(state.chosen_value);
  record.promised = state.pending.promised;
  record.accepted = state.pending.accepted;
  record.accepted_value = Inside(state.pending.value);
  record.recovering = state.recovering;
  scratch_.clear();
  EncodeState(record, scratch_);
  const Location at = log_.Append(RecordType::kSnapshot, scratch_, std::move(durable));
  const ObjectLogState next = StateOf(record, at);
  hints_.NoteState(object, next);
  directory_->Update(object, next);
}

absl::StatusOr<LogState> LogEntryStore::Load(std::string_view name) const {
  LogState log;
  const Directory::Object* object = std::as_const(*directory_).Find(name);
  if (object == nullptr) {
    log.recovering = !memory_.generations.knows_all;
    log.unrecorded = true;
    return log;
  }
  const ObjectLogState state = object->state();
  log.recovering = state.recovering;
  log.chosen = state.chosen;
  log.pending.promised = state.promised;
  log.pending.accepted = state.accepted;
  if (state.chosen_value.present()) {
    absl::StatusOr<ValuePtr> chosen = LoadValue(name, state.chosen, state.chosen_value.at);
    // Whoever only reads can do with what came later.
    if (!chosen.ok() && !(keep_votes_ && state.accepted_value.present())) return chosen.status();
    if (chosen.ok()) log.chosen_value = *std::move(chosen);
  }
  if (state.accepted_value.present()) {
    ASSIGN_OR_RETURN(log.pending.value,
                     LoadValue(name, state.chosen.Next(), state.accepted_value.at));
  }
  return log;
}

// Nothing is given up on one reading: it may have gone astray.
absl::StatusOr<ValuePtr> LogEntryStore::LoadValue(std::string_view object, EntryId entry,
                                                  const Location& at) const {
  absl::StatusOr<ValuePtr> value = ReadValue(object, entry, at);
  for (int again = 0; repair_ && again < 3 && absl::IsDataLoss(value.status()); ++again) {
    value = ReadValue(object, entry, at);
  }
  return value;
}

absl::StatusOr<ValuePtr> LogEntryStore::ReadValue(std::string_view object, EntryId entry,
                                                  const Location& at) const {
  std::string bytes;
  ASSIGN_OR_RETURN(const RecordView record, log_.Read(at, &bytes));
  const absl::StatusOr<std::string_view> encoded = ValueInside(record, object, entry);
  if (!encoded.ok()) return log_.Damage(at, std::string(encoded.status().message()));
  absl::StatusOr<ValuePtr> value = DecodeValue(*encoded);
  if (!value.ok()) return log_.Damage(at, std::string(value.status().message()));
  return value;
}

StoredRow LogEntryStore::FindRow(std::string_view name, StoreHandle* handle) {
  Directory::Object* const object = Find(name, handle, *directory_);
  return object == nullptr ? StoredRow() : object->row();
}

std::optional<std::string_view> LogEntryStore::TryReadChosen(std::string_view name,
                                                             StoreHandle* handle) {
  const Directory::Object* const object = Find(name, handle, *directory_);
  CHECK(object != nullptr);
  const ObjectLogState state = object->state();
  if (state.chosen_value.at.length > kReadInlineMax) return std::nullopt;
  return VerifiedValue(log_.TryRead(state.chosen_value.at, &read_), name, state.chosen);
}

void LogEntryStore::ReadChosen(std::string_view name, ValueFn done) {
  const Directory::Object* const object = directory_->Find(name);
  CHECK(object != nullptr);
  const ObjectLogState state = object->state();
  auto verify = [name = std::string(name), entry = state.chosen,
                 done = std::move(done)](const std::optional<RecordView>& record) mutable {
    std::move(done)(VerifiedValue(record, name, entry));
  };
  log_.ReadAsync(state.chosen_value.at, std::move(verify));
}

void LogEntryStore::Barrier(Done durable) {
  CHECK_MSG(opened_, "used before the incarnation is durable");
  log_.Barrier(std::move(durable));
}

absl::StatusOr<ValuePtr> LogEntryStore::LoadEntry(std::string_view name, EntryId entry) const {
  const Directory::Object* object = std::as_const(*directory_).Find(name);
  if (object == nullptr || entry == EntryId()) return ValuePtr();
  const ObjectLogState state = object->state();
  if (entry == state.chosen) return LoadValue(name, entry, state.chosen_value.at);
  const Location* kept = directory_->kept(*object).Find(entry);
  if (kept == nullptr) return ValuePtr();
  absl::StatusOr<ValuePtr> value = LoadValue(name, entry, *kept);
  if (absl::IsDataLoss(value.status())) cleaner_.NoteDamage(kept->segment);
  return value;
}

std::vector<EntryId> LogEntryStore::HeldEntries(std::string_view name) const {
  std::vector<EntryId> held;
  const Directory::Object* object = std::as_const(*directory_).Find(name);
  if (object == nullptr || object->state().chosen == EntryId()) return held;
  for (const KeptEntry& kept : directory_->kept(*object).list()) held.push_back(kept.entry);
  held.push_back(object->state().chosen);
  return held;
}

void LogEntryStore::Release(std::string_view name, EntryId upto) {
  Directory::Object* object = directory_->Find(name);
  if (object != nullptr) directory_->Release(*object, upto);
}

// The following functions describe the objects without reading the disk.

void LogEntryStore::VisitExpired(uint32_t by_s, size_t limit,
                                 absl::FunctionRef<void(std::string_view, uint32_t)> visit) const {
  directory_->VisitExpired(by_s, limit, visit);
}

void LogEntryStore::Visit(std::string_view after, size_t limit,
                          absl::FunctionRef<void(const Summary&)> visit) const {
  directory_->Visit(after, limit,
                    [&](const Directory::Object& object) { visit(Summarize(object)); });
}

void LogEntryStore::VisitByPlace(uint32_t from,
                                 absl::FunctionRef<bool(const Summary&)> visit) const {
  directory_->VisitByPlace(from, [&](const auto& object) { return visit(Summarize(object)); });
}

void LogEntryStore::VisitUnsettled(Places range,
                                   absl::FunctionRef<bool(const Summary&)> visit) const {
  directory_->VisitUnsettled(range, [&](const auto& object) { return visit(Summarize(object)); });
}

std::optional<EntryStore::Summary> LogEntryStore::SummaryOf(std::string_view name) const {
  const Directory::Object* object = std::as_const(*directory_).Find(name);
  return object == nullptr ? std::nullopt : std::optional(Summarize(*object));
}

// The part of LogEntryStore that reads the log at a start, and decides what may have been lost.

absl::StatusOr<LogEntryStore::Found> LogEntryStore::Read(Disk* disk, const StoreOptions& options,
                                                         SegmentNumber whole_from, bool wary) {
  Found found;
  found.directory = std::make_unique<Directory>();
  HintReader hints(disk, found.directory.get(), wary);
  auto salvage = [&](const RecordView& record) {
    return ReplayRecovering(record, *found.directory, options.keep_votes);
  };
  auto replay = [&](const RecordView& record) { return Replay(record, *found.directory); };
  auto replay_whole = [&](const Slot& slot, const SegmentHeader& segment, Sequence last) {
    std::optional<SegmentSummary> summary;
    if (options.hints) summary = hints.Replay(slot, segment, last);
    // An outdated hint is written again, so that later starts find the fingerprints in it.
    const bool is_outdated =
        hints.lacked_fingerprints() && options.format_to_write() >= kDataFormatOfFingerprints;
    if (summary.has_value() && !is_outdated) found.hinted.insert(segment.segment);
    return summary;
  };
  auto begin_anew = [&] {
    if (!PLANTED_BUG(kRemovedComesBack)) *found.directory = Directory();
    DECISION(kWholeNode, "finds a gap in the log, and continues with {} objects",
             found.directory->size());
  };
  absl::StatusOr<RecoveredLog> log = RecoverLog(
      disk, MarkFromSalt(options.salt), {whole_from, salvage}, replay, replay_whole, begin_anew);
  if (hints.misled()) {
    found.directory.reset();
    StoreOptions again = options;
    again.hints = !wary;  // The last attempt reads the log without its hint files.
    return Read(disk, again, whole_from, /*wary=*/true);
  }
  ASSIGN_OR_RETURN(found.log, std::move(log));
  const std::vector<LiveSegment>& segments = found.log.segments;
  found.directory->FinishLoading(segments.empty() ? SegmentNumber() : segments.front().number);
  if (whole_from != SegmentNumber()) ForgetWhatIsGone(segments, *found.directory);
  for (const LiveSegment& segment : segments) {
    if (segment.number < whole_from) found.hinted.insert(segment.number);  // never to have one
  }
  const absl::Status whole = CheckNothingIsGone(*found.directory, found.log);
  const bool may_differ = PLANTED_BUG(kTornTailAccepted) || PLANTED_BUG(kStaleGroupAccepted);
  if (!whole.ok() && !may_differ) return whole;
  return found;
}

absl::StatusOr<std::unique_ptr<LogEntryStore>> LogEntryStore::Recover(Disk* disk,
                                                                      Executor* executor,
                                                                      const StoreOptions& options) {
  CHECK_GE(options.format_to_write(), kOldestDataFormat);
  absl::StatusOr<StoredMemory> memory =
      ReadUntilSure(options, [&] { return MemoryFile(disk).Read(); });
  const bool memory_damaged = !memory.ok();
  if (!memory.ok() && !(absl::IsDataLoss(memory.status()) && options.repair)) {
    return memory.status();
  }
  const auto read_log = [&] { return Read(disk, options, memory->whole_from); };
  absl::StatusOr<Found> found = memory.ok() ? ReadUntilSure(options, read_log) : memory.status();
  if (!found.ok() && !(absl::IsDataLoss(found.status()) && options.repair)) return found.status();
  // An older file, or none, is as good as a damaged one: what it said of losses is forgotten.
  const MemoryNumber named = found.ok() ? found->log.memory : MemoryNumber();
  DECISION_IF(memory.ok(), kWholeNode,
              "reads version {} of the file `memory`, by which the log reaches record {}; the log "
              "names version {}",
              memory->number, memory->log_end.upto, named);
  if (memory.ok() && memory->number < named && !PLANTED_BUG(kOldMemoryBelieved)) {
    SOMETIMES(kMemoryWasOlder);
    memory = absl::DataLossError(
        "memory: " + std::string(memory->number == MemoryNumber() ? "is missing" : "is stale") +
        ": the log refers to a newer one");
    if (!options.repair) return memory.status();
    found = memory.status();
  }
  if (found.ok() && memory.ok() && !PLANTED_BUG(kLogEndNotMissed) &&
      !PLANTED_BUG(kAttestedDamageCut)) {
    const absl::Status ends =
        ReadUntilSure(options, [&] { return CheckLogEnd(disk, memory->log_end, found->log); });
    if (!ends.ok()) {
      if (!absl::IsDataLoss(ends) || !options.repair) return ends;
      SOMETIMES(kLogEndMissed);
      found = ends;
    }
  }
  if (!found.ok() || options.memory_lost) {
    DECISION(kWholeNode, "salvages its log and distrusts its votes (restored disk: {}): {}",
             options.memory_lost, found.status());
    if (!memory.ok()) memory = StoredMemory();
    memory->log_end = {};
    memory->number = std::max(memory->number, named);
    memory->generations.announced = memory->generations.knows_all = false;
    memory->generations.blank = 0;
    ASSIGN_OR_RETURN(found, Read(disk, options, kNothingIsWhole));
    memory->whole_from = found->log.next_segment;
  } else if (options.repair && found->log.incarnation == Incarnation()) {
    memory->generations.announced = memory->generations.knows_all = false;
    // Never opened before, or nothing is left of it.
    uint64_t& blank = memory->generations.blank;
    blank = std::max(blank, Generations::kBlankWithoutNumber);
  } else if (found->directory->size() > found->directory->some().recovering) {
    // A replica that may have voted must not restart as a new member of a new cluster. Records that
    // are marked as recovering hold no votes, so they do not count: a new member writes them when
    // it learns chosen entries before it has met all of its neighbours.
    memory->generations.blank = 0;
  }
  if (!memory->generations.knows_all) memory->generations.taken_over = {};
  DECISION(kWholeNode,
           "recovers {} objects up to record {} ({} may have lost votes; knows all objects: {})",
           found->directory->size(), found->log.last, found->directory->some().recovering,
           memory->generations.knows_all);
  std::unique_ptr<LogEntryStore> store(
      new LogEntryStore(disk, executor, options, *std::move(found), *std::move(memory)));
  store->memory_damaged_ = memory_damaged;
  return store;
}

}  // namespace paxosstore::storage
