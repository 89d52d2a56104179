#include "core/replica/elements/applier.h"

#include <limits>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/elements/held_entries.h"
#include "core/replica/objects/entry_effects.h"

namespace paxosstore {
namespace {

// If the engine is more than this many entries behind, it pays to check for a gap before the
// entries are read.
constexpr auto kFarBehind = THRESHOLD(kEntriesBehind, uint64_t{16});
constexpr uint64_t kGatheredInUpgradeMax = 512 << 20;

}  // namespace

// The engine only makes entries durable that the log already holds. But the log may hold such an
// entry as pending, because its chosen mark had not been written. If the engine is ahead in any
// other way, the log has lost its tail, and the elements are useless without their entry.
void Applier::OnLoaded(Object& object) {
  const StorageEngine& engine = *core_->seam.engine;
  const EntryId applied = engine.Applied(object.name);
  object.engine.has_data = applied != EntryId() || !engine.ImportProgress(object.name).empty();
  if (applied <= object.log().chosen()) return;
  DECISION(object.name, "finds the engine at entry {}, ahead of the log at {}", applied,
           object.log().chosen());
  if (applied != object.log().pending_entry() || !object.log().HoldsPendingValue()) {
    return Drop(object);
  }
  SOMETIMES(kEngineKnewItWasChosen);
  const DecisionScope scope(object.name);
  ProtocolStep step;
  object.protocol.LearnPending(step);
  objects_->CarryOut(object, std::move(step));
}

Applier::Level Applier::BringUp(Object& object) {
  objects_->Touch(object);
  Unlink<ApplyTag>(object);
  const EntryId chosen = object.log().chosen();
  if (!HasElements(object.log().chosen_value())) {
    DECISION_IF(object.engine.has_data, object.name,
                "needs no elements at entry {}, but the engine has some", chosen);
    object.engine.unapplied.clear();
    if (object.IsCopying()) copies_->End(object);
    if (!object.engine.has_data || PLANTED_BUG(kDeletedElementsStay)) return Level::kCurrent;
    SOMETIMES(kElementsDropped);
    // After a crash the log must show why the elements are gone: the previous entry depends on
    // them, and the other replicas may have lost them.
    if (object.log().needs_mark() && !PLANTED_BUG(kDroppedBeforeMarked)) {
      objects_->writer.MarkChosen(object);
    }
    Drop(object);
    return core_->failed ? Level::kFailed : Level::kCurrent;
  }
  const EntryId applied = core_->seam.engine->Applied(object.name);
  if (applied == chosen) {
    object.engine.unapplied.clear();
    CancelImport(object);
    return core_->failed ? Level::kFailed : Level::kCurrent;
  }
  ElementBatch batch;
  if (Gather(object, applied, &batch)) return Give(object, chosen, batch);
  DECISION(object.name, "cannot bring its elements from entry {} to {}: the log has a gap", applied,
           chosen);
  if (!core_->failed) GiveUpToGap(object, applied);
  if (core_->failed) return Level::kFailed;
  if (!object.IsCopying()) copies_->Enqueue(object.name);
  return Level::kBehind;
}

// Applies the entries that precede a gap in the local log. Possibly no other replica has them, and
// a replica that has the missing entry can continue from the resulting state.
void Applier::GiveUpToGap(Object& object, EntryId applied) {
  const std::vector<ElementsReply::Entry> entries =
      EntriesAfter(core_, object, applied, std::numeric_limits<uint64_t>::max());
  if (entries.empty()) return;
  const EntryId last = entries.back().entry;
  ElementBatch batch;
  for (const ElementsReply::Entry& entry : entries) {
    if (!AppendEffects(*entry.value, &batch).ok()) return;
  }
  if (Give(object, last, batch) == Level::kFailed) return;
  if (object.IsCopying()) object.engine.copying->copy = NewCopy(object);
}

// An older binary would not find an object under its alternate name. So until all nodes are
// upgraded, a copy over existing elements is gathered in memory up to a much larger size.
ElementCopy Applier::NewCopy(const Object& object) const {
  const bool may_import = core_->seam.store->data_format() >= kDataFormatOfAlternateNames;
  return ElementCopy(core_->engine.Applied(object.name), core_->engine.ImportProgress(object.name),
                     may_import ? ElementCopy::kGatheredMax : kGatheredInUpgradeMax);
}

void Applier::CancelImport(const Object& object) {
  absl::Status cancelled = core_->engine.CancelImport(object.name);
  if (!cancelled.ok()) core_->Fail(std::move(cancelled));
}

// Collects in `batch` the effects of the entries after `applied`, starting at the last one that
// does not depend on earlier entries, if any. Returns false if an entry is no longer available, or
// if the store has failed.
bool Applier::Gather(Object& object, EntryId applied, ElementBatch* batch) {
  std::vector<ValuePtr> values;
  auto in_memory = object.engine.unapplied.rbegin();
  bool looked = false;
  for (EntryId entry = object.log().chosen(); entry > applied; entry = entry.Previous()) {
    ValuePtr value;
    while (in_memory != object.engine.unapplied.rend() && in_memory->first > entry) ++in_memory;
    if (entry == object.log().chosen()) {
      value = object.log().chosen_value();
    } else if (in_memory != object.engine.unapplied.rend() && in_memory->first == entry) {
      value = in_memory->second;
    } else {
      const bool is_far = entry.value() - applied.value() > kFarBehind;
      if (is_far && !std::exchange(looked, true) && HasGap(core_, object, applied, entry))
        return false;
      value = LoadKept(core_, object, entry);
      if (value != nullptr) SOMETIMES(kKeptEntryApplied);
    }
    if (value == nullptr) return false;
    values.push_back(value);
    if (value->elements != Value::Elements::kChanged) break;
  }
  if (PLANTED_BUG(kGapApplied) && values.size() > 1) values.resize(1);
  DECISION(object.name, "gathers the effects of {} entries to get from entry {} to {}",
           values.size(), applied, object.log().chosen());
  CHECK(applied.value() + values.size() == object.log().chosen().value() ||
        values.back()->elements != Value::Elements::kChanged);
  for (auto value = values.rbegin(); value != values.rend(); ++value) {
    absl::Status added = AppendEffects(**value, batch);
    if (!added.ok()) {
      core_->Fail(
          absl::DataLossError("object " + object.name + ": " + std::string(added.message())));
      return false;
    }
    ++core_->stats.entries_applied;
  }
  if (values.size() > 1) SOMETIMES(kAppliedTogether);
  return true;
}

Applier::Level Applier::Give(Object& object, EntryId entry, const ElementBatch& batch,
                             bool ends_import) {
  CHECK_LE(entry, object.log().chosen());
  object.held.Forget();
  object.engine.unapplied.clear();
  object.engine.has_data = true;
  ++core_->stats.engine_writes;
  Spend(kElementWriteCost, batch.ops.size());
  absl::Status applied = ends_import ? core_->engine.FinishImport(object.name, entry, batch)
                                     : core_->engine.Apply(object.name, entry, batch);
  if (!applied.ok()) {
    core_->Fail(std::move(applied));
    return Level::kFailed;
  }
  core_->backlog.OnApplied(object.name, batch);
  if (PLANTED_BUG(kReleasedEarly)) core_->seam.store->Release(object.name, entry);
  DECISION(object.name, "applies {} changes up to entry {} to the engine", batch.ops.size(), entry);
  if (entry < object.log().chosen()) return Level::kCurrent;
  if (object.IsCopying()) copies_->End(object);
  CancelImport(object);
  return core_->failed ? Level::kFailed : Level::kCurrent;
}

void Applier::Drop(Object& object) {
  DECISION(object.name, "drops its elements at entry {} (recorded as chosen: {})",
           object.log().chosen(), !object.log().needs_mark());
  object.held.Forget();
  object.engine.has_data = false;
  ++drops_;
  if (core_->seam.observer != nullptr) core_->seam.observer->OnElementsDropped(object.name);
  absl::Status dropped = core_->seam.engine->Drop(object.name);
  if (!dropped.ok()) core_->Fail(std::move(dropped));
}

}  // namespace paxosstore
