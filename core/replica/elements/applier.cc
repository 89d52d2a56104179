#include "core/replica/elements/applier.h"

#include <limits>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/slices.h"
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

// Adds the effects of `values`, which are ordered from the newest to the oldest, to `batch`.
absl::Status CombineEffects(const std::string& object, const std::vector<ValuePtr>& values,
                            ElementBatch* batch) {
  for (auto value = values.rbegin(); value != values.rend(); ++value) {
    if (const absl::Status added = AppendEffects(**value, batch); !added.ok())
      return absl::DataLossError("object " + object + ": " + std::string(added.message()));
  }
  return absl::OkStatus();
}

bool TakeLongToApply(const std::vector<ValuePtr>& values) {
  Duration cost;
  for (const ValuePtr& value : values) {
    cost = cost + kElementWriteCost * static_cast<int64_t>(CountOps(value->effects)) +
           kByteCost * std::ssize(value->effects);
  }
  // The limit is higher than for a request, because a staged batch makes an LSM-tree flush early.
  return cost > UnslicedCostMax() * 3;
}

}  // namespace

// Prepares the batch that brings an object from entry `from` to entry `to`.
struct Applier::LongApply {
  StorageEngine* engine = nullptr;
  std::string object;
  EntryId from, to;
  std::vector<ValuePtr> values;
  ElementBatch batch;
  absl::Status status;
  SlicedTask task{[this] {
    status = CombineEffects(object, values, &batch);
    if (status.ok() && KeepWorking()) engine->Stage(object, to, batch);
  }};
};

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
  if (object.IsApplying() && !object.IsCopying()) return Level::kApplying;
  std::vector<ValuePtr> values;
  if (Gather(object, applied, values)) return Apply(object, applied, std::move(values));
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

// Collects in `values` the entries after `applied`, from the newest back to the last one that
// does not depend on earlier entries, if any. Returns false if an entry is no longer available, or
// if the store has failed.
bool Applier::Gather(Object& object, EntryId applied, std::vector<ValuePtr>& values) {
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
  core_->stats.entries_applied += values.size();
  if (values.size() > 1) SOMETIMES(kAppliedTogether);
  return true;
}

Applier::Level Applier::Apply(Object& object, EntryId applied, std::vector<ValuePtr> values) {
  // During a copy from another replica, entries are applied without a pause. The copy would
  // otherwise write to the engine between the slices.
  if (!TakeLongToApply(values) || object.IsCopying()) {
    ElementBatch batch;
    absl::Status combined = CombineEffects(object.name, values, &batch);
    if (combined.ok()) return Give(object, object.log().chosen(), batch);
    core_->Fail(std::move(combined));
    return Level::kFailed;
  }
  const auto job = std::make_shared<LongApply>();
  job->engine = &core_->engine;
  job->object = object.name;
  job->from = applied;
  job->to = object.log().chosen();
  job->values = std::move(values);
  DECISION(object.name, "applies the entries up to {} in slices", job->to);
  object.engine.applying = true;
  slices_.Add([this, job] { return RunSlice(*job); });
  return Level::kApplying;
}

bool Applier::RunSlice(LongApply& job) {
  const bool has_more = job.task.RunSlice();
  // The flag is cleared early if the object moves to other nodes.
  Object* const object = objects_->Find(job.object);
  if (object == nullptr || !object->IsApplying()) return false;
  core_->scheduler->OnProgress(*object);
  if (!has_more) Finish(*object, job);
  return has_more;
}

void Applier::Finish(Object& object, const LongApply& job) {
  CHECK(object.IsApplying());
  object.engine.applying = false;
  if (!job.status.ok()) return core_->Fail(job.status);
  if (core_->engine.Applied(object.name) == job.from && job.to <= object.log().chosen() &&
      HasElements(object.log().chosen_value()) && !object.IsCopying()) {
    SOMETIMES(kAppliedInSlices);
    auto later = std::exchange(object.engine.unapplied, {});
    std::erase_if(later, [&job](const auto& entry) { return entry.first <= job.to; });
    if (Give(object, job.to, job.batch) == Level::kFailed) return;
    object.engine.unapplied = std::move(later);
  }
  if (BringUp(object) == Level::kBehind) object.engine.unapplied.clear();
  if (!core_->failed && object.HasQueued()) core_->scheduler->Reschedule(object);
}

Applier::Level Applier::Give(Object& object, EntryId entry, const ElementBatch& batch,
                             bool ends_import) {
  CHECK_LE(entry, object.log().chosen());
  object.held.Forget();
  object.engine.unapplied.clear();
  object.engine.has_data = true;
  ++core_->stats.engine_writes;
  if (batch.staged == nullptr) Spend(kElementWriteCost, batch.ops.size());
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
