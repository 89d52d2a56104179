#include "core/replica/objects/row_table.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

namespace {

// This is the allocator's overhead for a small value.
constexpr uint64_t kBytesBesideValue = 16;
// Eviction may examine this many rows for each turn and for each cached value, but no more than
// kRowLooksMax in one turn.
constexpr uint64_t kLooksPerTurn = 8;
constexpr uint64_t kLooksPerValue = 64;
constexpr auto kRowLooksMax = THRESHOLD(kEvictionRows, uint64_t{8192});
constexpr uint32_t kRowTimeMask = (1u << RowMemory::kTimeBits) - 1;

// Allocators round sizes up anyway, and the next value of a row often fits into the same buffer.
size_t CapacityFor(size_t size) { return (size + 15) & ~size_t{15}; }

absl::string_view KeyOfRow(const Row& row) { return {row.name.data(), row.name.size()}; }

uint32_t RowTimeOf(Instant time) {
  return static_cast<uint32_t>((time - Instant()).ns / 1'000'000 + 1) & kRowTimeMask;
}

}  // namespace

Row RowTable::FindOrInherit(std::string_view name, StoreHandle* handle) {
  Row row = Find(name, handle);
  if (row.stored.memory != nullptr) return row;
  row.inherits = objects_->inheritance.DefaultOf(name);
  if (row.inherits == nullptr) return row;
  const ObjectLog& log = row.inherits->log();
  row.stored.chosen = log.chosen();
  row.stored.promised = log.pending().actual().promised;
  row.stored.accepted = log.pending().actual().accepted;
  row.stored.recovering = log.recovering();
  return row;
}

EntryId RowTable::Version(std::string_view name) const {
  if (const Object* object = objects_->Peek(name)) return object->log().chosen();
  StoreHandle handle;
  return VersionOf(Find(name, &handle).stored);
}

bool RowTable::TryRead(const Row& row, ValueView* value) const {
  const StoredRow& stored = row.stored;
  if (stored.memory == nullptr || stored.recovering || VersionOf(stored) == EntryId()) return false;
  if (!stored.promised.IsNone() && !HasLearned(stored)) return false;
  if (stored.memory->cached()) return ParseValue(stored.memory->value(), value);
  const auto encoded = core_->seam.store->TryReadChosen(row.name, row.handle);
  return encoded.has_value() && ParseValue(*encoded, value);
}

void RowTable::Vote(const Row& row, const RowVote& vote, const ValueView& value) {
  DECISION(row.name,
           "accepts value {} at ballot {} for entry {} as a row (the store has promise {} after "
           "entry {})",
           value.id, vote.ballot, vote.entry, row.stored.promised, row.stored.chosen);
  if (row.inherits != nullptr) RecordInherited(row, vote.ballot);
  if (vote.ballot.IsOrdinary()) KeepDurable(row);
  if (ShardObserver* const observer = core_->seam.observer)
    observer->OnState(row.name, vote.entry, {vote.ballot, vote.ballot, CopyValue(value)});
  SkipMark(row);
  NoteVote(core_->seam.store->WriteVote(row.name, row.handle, vote, value));
}

void RowTable::Promise(const Row& row, Ballot ballot, std::string_view voted) {
  promise_.object = row.name;
  promise_.entry = VersionOf(row.stored).Next();
  promise_.previous_is_chosen = HasLearned(row.stored);
  promise_.promised = ballot;
  promise_.handle = row.handle;
  const Ballot accepted = HasLearned(row.stored) ? Ballot() : row.stored.accepted;
  DECISION(row.name, "promises ballot {} for entry {} as a row (it has voted at {})", ballot,
           promise_.entry, accepted);
  if (row.inherits != nullptr) RecordInherited(row, ballot);
  KeepDurable(row);
  if (ShardObserver* const observer = core_->seam.observer) {
    observer->OnState(row.name, promise_.entry,
                      {ballot, accepted, accepted.IsNone() ? nullptr : *DecodeValue(voted)});
  }
  SkipMark(row);
  core_->seam.store->Write(promise_, Done());
  NotePromise(*Find(row.name, row.handle).stored.memory, ballot.replica == core_->seam.self);
}

// Gives the row a record of the state that it inherits. The proposer of `ballot` also caches the
// inherited value.
void RowTable::RecordInherited(const Row& row, Ballot ballot) {
  if (row.stored.chosen == EntryId()) return;
  core_->seam.store->WriteState(row.name, StateOf(row.inherits->log()), Done());
  if (ballot.replica != core_->seam.self) return;
  SOMETIMES(kRowInherited);
  std::string inherited;
  EncodeValue(*row.inherits->log().chosen_value(), inherited);
  Cache(*Find(row.name, row.handle).stored.memory, inherited);
}

// Remembers the durable state of the row's pending entry, which is about to get another record.
// Inlining lets the compiler drop most of the assertions in Abseil's containers.
[[gnu::flatten]] void RowTable::KeepDurable(const Row& row) {
  if (IsQuiet(row.stored) || row.stored.memory->unsynced) return;
  durable_[KeyOfRow(row)] = {row.stored.promised, row.stored.accepted};
}

[[gnu::flatten]] void RowTable::ForgetDurable(const Row& row) { durable_.erase(KeyOfRow(row)); }

RowBallots RowTable::DurableOf(const Row& row) const {
  const auto found = durable_.find(KeyOfRow(row));
  return found == durable_.end() ? RowBallots() : found->second;
}

void RowTable::Learn(const Row& row, std::string_view value) {
  RowMemory& memory = *row.stored.memory;
  CHECK(memory.bundled && !memory.learned);
  if (row.stored.accepted_keys == 0 && LearnSkip(row, value)) return;
  if (!durable_.empty() && memory.unsynced) ForgetDurable(row);
  NoteChosen(memory, /*own=*/row.stored.accepted.replica == core_->seam.self);
  memory.chosen_ms = RowTimeOf(core_->TimeOfTurn());
  Cache(memory, value);
  CountUnmarked(row, +1);
  DECISION(
      row.name,
      "learns as a row that entry {} is value {}, at ballot {} (may skip the next prepare: {})",
      VersionOf(row.stored), *DecodeValue(value), row.stored.accepted, bool{memory.owned});
  if (ShardObserver* const observer = core_->seam.observer)
    observer->OnChosen(row.name, VersionOf(row.stored), **DecodeValue(value));
  core_->scheduler->WakeWaiters(row.name, VersionOf(row.stored));
  // Until the store knows that this entry is chosen, it keeps the previous one.
  if (core_->seam.store->ShortOfRoom() || BUGGIFY(kMarkAtOnce)) Mark(row);
}

// Returns false if `value` is no skip value. A mark cannot name the entry to which the log skips,
// so the value is written again, as in ObjectLog::Learn.
bool RowTable::LearnSkip(const Row& row, std::string_view value) {
  ValueView view;
  if (!ParseValue(value, &view) || view.IsPlain()) return false;
  SOMETIMES(kRowSkipped);
  DECISION(row.name, "learns as a row that value {} skips to entry {}", view.id, view.skip_to);
  if (skip_.value == nullptr || skip_.value->id != view.id) skip_.value = CopyValue(view);
  skip_.kind = EntryRecord::Kind::kChosen;
  skip_.object = row.name;
  skip_.entry = view.skip_to;
  skip_.handle = row.handle;
  Clear(row);
  core_->seam.store->Write(skip_, Done());
  if (ShardObserver* const observer = core_->seam.observer)
    observer->OnChosen(row.name, view.skip_to, *skip_.value);
  for (ObjectListener* listener : objects_->listeners())
    listener->OnRowSkipped(row.name, view.skip_to, view.id);
  core_->scheduler->WakeWaiters(row.name, view.skip_to);
  return true;
}

// --- marks

void RowTable::CountUnmarked(const Row& row, int sign) {
  unmarked_ += static_cast<uint64_t>(sign);
  const int64_t more = int64_t{row.stored.accepted_keys} - row.stored.chosen_keys;
  if (more != 0 && !(sign < 0 && PLANTED_BUG(kRowKeysCountedTwice)))
    objects_->writer.AddKeys(row.name, sign * more);
}

void RowTable::SkipMark(const Row& row) {
  if (!HasLearned(row.stored)) return;
  row.stored.memory->learned = false;
  CountUnmarked(row, -1);
}

void RowTable::Mark(const Row& row) {
  if (!HasLearned(row.stored)) return;
  DECISION(row.name, "records that entry {} of the row is chosen", VersionOf(row.stored));
  mark_.object = row.name;
  mark_.entry = VersionOf(row.stored).Next();
  mark_.previous_is_chosen = true;
  mark_.handle = row.handle;
  SkipMark(row);
  core_->seam.store->Write(mark_, Done());
}

void RowTable::MarkAt(uint64_t number) {
  StoreHandle handle;
  Mark(Find(core_->seam.store->NameOf(number), &handle));
}

void RowTable::MarkAll() {
  for (uint64_t number = core_->seam.store->counts().objects; number-- > 0 && unmarked_ > 0;) {
    if (core_->seam.store->RowAt(number).learned) MarkAt(number);
  }
  CHECK_EQ(unmarked_, 0u);
}

// --- changes of form

void RowTable::Fill(const Row& row, const Value& value, const RowHistory& history,
                    Instant chosen_at) {
  RowMemory& memory = *row.stored.memory;
  CHECK(!memory.cached() && !memory.bundled);
  std::string encoded;
  EncodeValue(value, encoded);
  Cache(memory, encoded);
  memory.owned = history.owned;
  memory.learned = history.needs_mark;
  memory.chosen_ms = chosen_at < Instant() ? 0 : RowTimeOf(chosen_at);
  if (memory.learned) CountUnmarked(row, +1);
}

void RowTable::Clear(const Row& row) {
  if (row.stored.memory == nullptr) return;
  SkipMark(row);
  if (row.stored.memory->unsynced) ForgetDurable(row);
  Uncache(*row.stored.memory);
  *row.stored.memory = RowMemory();
}

std::optional<Instant> RowTable::ChosenAt(const Row& row) const {
  if (row.stored.memory == nullptr || row.stored.memory->chosen_ms == 0) return std::nullopt;
  const Instant now = core_->Now();
  return now - Milliseconds((RowTimeOf(now) - row.stored.memory->chosen_ms) & kRowTimeMask);
}

// --- the cache

void RowTable::Cache(RowMemory& memory, std::string_view value) {
  const size_t capacity = CapacityFor(value.size());
  if (CapacityFor(memory.size) != capacity) {
    Uncache(memory);
    memory.bytes = std::make_unique_for_overwrite<char[]>(capacity);
    ++size_;
    bytes_ += kBytesBesideValue + capacity;
  }
  memory.size = static_cast<uint32_t>(value.size());
  value.copy(memory.bytes.get(), value.size());
  memory.used = true;
  looks_ += kLooksPerValue + memory.size / 4;
}

void RowTable::Uncache(RowMemory& memory) {
  if (!memory.cached()) return;
  --size_;
  bytes_ -= kBytesBesideValue + CapacityFor(std::exchange(memory.size, 0));
  memory.bytes.reset();
}

void RowTable::Shrink(uint64_t keep, uint64_t keep_bytes) {
  const uint64_t earned = std::exchange(looks_, 0);
  const auto is_full = [&] { return size_ > keep || bytes_ > keep_bytes; };
  const auto owes_marks = [&] { return unmarked_ > kUnmarkedMax; };
  if (!is_full() && !owes_marks()) return;
  EntryStore& store = *core_->seam.store;
  const uint64_t rows = store.counts().objects;
  looks_ = std::min(kLooksPerTurn + earned, 2 * rows);
  const uint64_t now = kRowLooksMax.Cap(looks_);
  looks_ -= now;
  for (uint64_t i = 0; i < now; ++i) {
    if (++hand_ >= rows) hand_ = 0;
    RowMemory& memory = store.RowAt(hand_);
    // A proposer keeps the previous value, so that an Object can take over without reading the
    // disk.
    if (!memory.cached() || memory.bundled) continue;
    const bool evicts = is_full() && !memory.used;
    if (is_full()) memory.used = false;
    if (memory.learned && (evicts || owes_marks()) && !PLANTED_BUG(kRowEvictedUnmarked))
      MarkAt(hand_);
    if (evicts) {
      SOMETIMES(kRowValueEvicted);
      DECISION(store.NameOf(hand_), "evicts the value of the row (the store lags behind it: {})",
               bool{memory.learned});
      Uncache(memory);
    }
    if (!is_full() && !owes_marks()) return;
  }
}

}  // namespace paxosstore
