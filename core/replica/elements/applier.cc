#include "core/replica/elements/applier.h"

#include <limits>
#include <string>
#include <utility>
#include <vector>

#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/replica/elements/entry_effects.h"
#include "core/replica/elements/held_entries.h"

namespace paxosstore {
namespace {

// For a replica that is so far behind, it pays to look for a gap before the entries are read.
constexpr uint64_t kFarBehind = 16;

}  // namespace

// An engine makes durable what the log holds already, but the log may hold it as pending: that it
// was chosen had not been written down. Anything else that is ahead comes from a log that has lost
// its end; it is of no use without the entry.
void Applier::OnLoaded(Object& object) {
  const StorageEngine& engine = *core_->seam.engine;
  const EntryId applied = engine.Applied(object.name);
  object.in_engine = applied != EntryId() || !engine.ImportProgress(object.name).empty();
  if (applied <= object.log().chosen()) return;
  if (applied != object.log().pending_entry() || !object.log().HoldsPendingValue()) {
    return Drop(object);
  }
  SOMETIMES(kEngineKnewItWasChosen);
  ProtocolStep step;
  object.protocol.LearnPending(step);
  objects_->CarryOut(object, std::move(step));
}

Applier::Level Applier::BringUp(Object& object) {
  Unlink<ApplyTag>(object);
  const EntryId chosen = object.log().chosen();
  if (!HasElements(object.log().chosen_value())) {
    object.unapplied.clear();
    if (object.copying.has_value()) copies_->End(object);
    if (!object.in_engine || PLANTED_BUG(kDeletedElementsStay)) return Level::kCurrent;
    SOMETIMES(kElementsDropped);
    // After a crash the log has to say why they are gone: the entry before rests on them, and the
    // others may have lost them.
    if (object.log().needs_mark() && !PLANTED_BUG(kDroppedBeforeMarked)) {
      objects_->MarkChosen(object);
    }
    Drop(object);
    return core_->failed ? Level::kFailed : Level::kCurrent;
  }
  const EntryId applied = core_->seam.engine->Applied(object.name);
  if (applied == chosen) {
    object.unapplied.clear();
    return Level::kCurrent;
  }
  ElementBatch batch;
  if (Gather(object, applied, &batch)) return Give(object, chosen, batch);
  if (!core_->failed) GiveUpToGap(object, applied);
  if (core_->failed) return Level::kFailed;
  if (!object.copying.has_value()) copies_->Enqueue(object.name);
  return Level::kBehind;
}

// An entry is missing here. Those before it are applied all the same: maybe nobody else has them,
// and whoever has the missing one can go on from what they lead to.
void Applier::GiveUpToGap(Object& object, EntryId applied) {
  // A copy may have dropped the object's old elements in order to import new ones. Applying old log
  // entries would restore those elements and restart the copy.
  if (object.copying.has_value() && object.copying->has_dropped) return;
  const std::vector<ElementsReply::Entry> entries =
      EntriesAfter(core_, object, applied, std::numeric_limits<uint64_t>::max());
  if (entries.empty()) return;
  const EntryId last = entries.back().entry;
  ElementBatch batch;
  for (const ElementsReply::Entry& entry : entries) {
    if (!AppendEffects(*entry.value, &batch).ok()) return;
  }
  if (Give(object, last, batch) == Level::kFailed) return;
  if (object.copying.has_value())
    object.copying->copy =
        ElementCopy(last, {}, core_->options.CappedBytes(ElementCopy::kGatheredMax));
}

// The effects of the entries after `applied`, or after the last one that rests on nothing. False if
// one of them is not here any more, or the store has failed.
bool Applier::Gather(Object& object, EntryId applied, ElementBatch* batch) {
  std::vector<ValuePtr> values;
  auto in_memory = object.unapplied.rbegin();
  bool looked = false;
  for (EntryId entry = object.log().chosen(); entry > applied; entry = entry.Previous()) {
    ValuePtr value;
    while (in_memory != object.unapplied.rend() && in_memory->first > entry) ++in_memory;
    if (entry == object.log().chosen()) {
      value = object.log().chosen_value();
    } else if (in_memory != object.unapplied.rend() && in_memory->first == entry) {
      value = in_memory->second;
    } else {
      const bool is_far = entry.value() - applied.value() > core_->options.Capped(kFarBehind);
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

Applier::Level Applier::Give(Object& object, EntryId entry, const ElementBatch& batch) {
  object.held.Forget();
  object.unapplied.clear();
  object.in_engine = true;
  ++core_->stats.engine_writes;
  absl::Status applied = core_->seam.engine->Apply(object.name, entry, batch);
  if (!applied.ok()) {
    core_->Fail(std::move(applied));
    return Level::kFailed;
  }
  core_->backlog.OnApplied(object.name, batch);
  if (PLANTED_BUG(kReleasedEarly)) core_->seam.store->Release(object.name, entry);
  if (object.copying.has_value() && entry == object.log().chosen()) copies_->End(object);
  return Level::kCurrent;
}

void Applier::Drop(Object& object) {
  object.held.Forget();
  object.in_engine = false;
  ++drops_;
  if (core_->seam.observer != nullptr) core_->seam.observer->OnElementsDropped(object.name);
  absl::Status dropped = core_->seam.engine->Drop(object.name);
  if (!dropped.ok()) core_->Fail(std::move(dropped));
}

}  // namespace paxosstore
