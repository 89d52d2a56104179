#include "core/replica/ranges/page_writer.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

// Range copies pause once this many bytes of their pages are not durable yet, because votes are
// synced behind them.
constexpr auto kUnsyncedPageBytesMax = THRESHOLD(kUnsyncedPageBytes, uint64_t{512} << 10);

}  // namespace

bool PageWriter::IsAheadOfDisk() const {
  return unsynced_bytes_ > kUnsyncedPageBytesMax ||
         core_->backlog.bytes() > core_->options.backlog_bytes_max / 4;
}

PageWriter::Written PageWriter::Write(const std::vector<RangeReply::Entry>& entries) {
  Written written;
  uint64_t bytes = 0;
  for (const RangeReply::Entry& entry : entries) {
    // A default object counts as lacking even if it has advanced since the query, because another
    // object may have got a record of its older state in the meantime.
    if (IsDefaultObject(entry.object)) {
      written.lacking.push_back(entry.object);
      continue;
    }
    StoreHandle handle;
    const Row row = objects_->rows.FindOrInherit(entry.object, &handle);
    if (core_->failed) return written;
    if (entry.entry <= VersionOf(row.stored)) continue;
    const ValuePtr value = DecodeValue(entry.value).value_or(nullptr);
    if (value == nullptr || !objects_->writer.PrepareFor(entry.object, value)) {
      written.lacking.push_back(entry.object);
    } else if (WriteDirectly(row, entry, value)) {
      bytes += core_->backlog.OnWrite(record_);
      ++written.copied;
    } else if (Object* object = objects_->Get(entry.object)) {
      SOMETIMES(kPageEntryNeededObject);
      if (entry.entry > object->log().chosen()) ++written.copied;
      const DecisionScope scope(object->name);
      ProtocolStep step;
      object->protocol.ReceiveChosen(SentChosen{entry.entry, Ballot(), value}, step);
      objects_->CarryOut(*object, std::move(step));
    }
    if (core_->failed) return written;
  }
  core_->stats.catch_ups += written.copied;
  if (bytes == 0) return written;
  unsynced_bytes_ += bytes;
  core_->seam.store->Barrier(core_->IfDurable([this, bytes, began = core_->TimeOfTurn()] {
    unsynced_bytes_ -= bytes;
    core_->backlog.OnDurable(bytes, began);
  }));
  return written;
}

// Returns true if no request, bundle or listener has to see the object's next chosen entry.
bool PageWriter::IsUnused(const Row& row) const {
  const RowMemory* const memory = row.stored.memory;
  if (memory != nullptr && (memory->bundled || memory->unsynced)) return false;
  if (core_->row_path != nullptr && core_->row_path->IsActive(row.name)) return false;
  return objects_->Peek(row.name) == nullptr && !IsInternalObject(row.name) &&
         !core_->scheduler->HasWaiters(row.name) && !BUGGIFY(kLeaveRowPath);
}

// Returns false, and changes nothing, if the entry needs an Object.
bool PageWriter::WriteDirectly(const Row& row, const RangeReply::Entry& entry,
                               const ValuePtr& value) {
  if (value->skips() || !IsUnused(row)) return false;
  const bool has_elements = value->elements != Value::Elements::kNone;
  const bool needs_image = value->elements == Value::Elements::kChanged;
  const EntryId applied = core_->engine.Applied(row.name);
  if (has_elements ? applied >= entry.entry : applied != EntryId()) return false;
  if (!core_->engine.ImportProgress(row.name).empty() || core_->engine.HasOutdatedCopy(row.name))
    return false;
  auto batch = DecodeElementBatch(needs_image ? entry.elements : value->effects);
  if (!batch.ok() || (needs_image && !batch->clear)) return false;
  batch->clear = true;

  EntryStore& store = *core_->seam.store;
  const bool is_known = row.stored.memory != nullptr || row.inherits != nullptr;
  record_.kind = EntryRecord::Kind::kChosen;
  record_.object = row.name;
  record_.entry = entry.entry;
  record_.value = value;
  record_.recovering = is_known ? row.stored.recovering : !store.generations().knows_all;
  record_.handle = row.handle;
  SOMETIMES(kPageEntryWritten);
  DECISION(row.name, "learns from a page that entry {} is value {} (recovering: {})", entry.entry,
           value, record_.recovering);
  ShardObserver* const observer = core_->seam.observer;
  if (observer != nullptr && record_.recovering)
    observer->OnRecovering(row.name, row.stored.chosen);
  objects_->rows.Clear(row);
  store.Write(record_, Done());
  if (observer != nullptr) observer->OnChosen(row.name, entry.entry, *value);
  if (has_elements) ApplyElements(entry, *batch);
  return true;
}

void PageWriter::ApplyElements(const RangeReply::Entry& entry, const ElementBatch& batch) {
  ++core_->stats.engine_writes;
  Spend(kElementWriteCost, batch.ops.size());
  absl::Status applied = core_->engine.Apply(entry.object, entry.entry, batch);
  if (!applied.ok()) return core_->Fail(std::move(applied));
  core_->backlog.OnApplied(entry.object, batch);
  // After a power cut the log can restore the elements of a value, but not those of an image.
  if (entry.elements.empty()) return;
  SOMETIMES(kPageCarriedElements);
  ++core_->stats.copies;
  ++core_->stats.copied_by_image;
  core_->stats.copied_bytes += BytesOf(batch);
  if (unflushed_++ == 0) FlushSoon();
}

void PageWriter::FlushSoon() {
  core_->seam.executor->After(core_->options.resend_after, core_->Guarded([this] {
    core_->engine.Flush(core_->IfDurable([this, flushed = unflushed_] {
      unflushed_ -= flushed;
      if (unflushed_ > 0) FlushSoon();
    }));
  }));
}

void PageWriter::LearnVote(const ObjectVersion& version) {
  EntryStore& store = *core_->seam.store;
  const auto stored = store.SummaryOf(version.object);
  if (!stored.has_value() || !stored->voted || stored->fingerprint != version.vote) return;
  SOMETIMES(kVoteLearntByFingerprint);
  DECISION(version.object, "hears that its vote after entry {} is chosen", stored->chosen);
  StoreHandle handle;
  const Row row = objects_->rows.Find(version.object, &handle);
  if (HasLearned(row.stored)) return objects_->rows.Mark(row);
  // A value without keys may be a skip value, which needs a record of its own.
  bool is_plain = IsUnused(row) && !row.stored.has_elements && row.stored.accepted_keys > 0;
  const EntryId entry = row.stored.chosen.Next();
  if (is_plain && core_->seam.observer != nullptr) {
    const absl::StatusOr<LogState> state = store.Load(row.name);
    is_plain = state.ok();
    if (is_plain) core_->seam.observer->OnChosen(row.name, entry, *state->pending.value);
  }
  if (is_plain) {
    EntryRecord mark;
    mark.object = row.name;
    mark.entry = entry.Next();
    mark.previous_is_chosen = true;
    mark.handle = &handle;
    objects_->rows.Clear(row);
    return store.Write(mark, Done());
  }
  Object* const object = objects_->Get(row.name);
  if (object == nullptr || !object->Idle()) return;
  if (object->log().pending_entry() == entry && object->log().HoldsPendingValue()) {
    const DecisionScope scope(object->name);
    ProtocolStep step;
    object->protocol.LearnPending(step);
    objects_->CarryOut(*object, std::move(step));
  }
  if (!core_->failed && object->log().needs_mark()) objects_->writer.MarkChosen(*object);
}

}  // namespace paxosstore
