#include "sim/store/oracles/shadow/store_shadow.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "core/elements/double_buffered_engine.h"
#include "sim/store/oracles/shadow/checked_engine.h"
#include "sim/store/oracles/shadow/checked_log.h"

namespace paxosstore::sim {

StoreShadow::StoreShadow(Options options)
    : options_(std::move(options)),
      context_{[this](const char* oracle, const std::string& what) {
                 options_.judge->Fail(oracle, options_.name + ": " + what);
               },
               [this] { return harmed(); }, &options_.judge->tally(kLogShadowName),
               &options_.judge->tally(kEngineShadowName)} {}

bool StoreShadow::harmed() const {
  const DiskCounters& faults = options_.disk->counters();
  return deleted_ || options_.disk->damaged() ||
         faults.failed_reads + faults.misreads + faults.lost_writes + faults.lying_syncs > 0;
}

std::unique_ptr<CheckedStores> StoreShadow::Wrap(EntryStore* entries, StorageEngine* engine,
                                                 Executor* executor) {
  const DiskModel::QuietReads quiet(options_.disk);
  auto stores = std::make_unique<CheckedStores>();
  // The loss of a whole disk shows at the next start. Damage to a file may show at any later one.
  const DiskCounters& faults = options_.disk->counters();
  const uint64_t losses = faults.wipes + faults.rollbacks + faults.failed_calls;
  const uint64_t damages = faults.failed_reads + faults.misreads + faults.lost_writes +
                           faults.misdirected_writes + faults.lying_syncs + faults.flipped_bits +
                           faults.lost_files;
  log_.set_intact(std::exchange(losses_, losses) == losses && damages == 0);
  stores->entries =
      NewCheckedLog(entries, &log_, &context_, std::bind_front(&StoreShadow::CheckRelease, this));
  const auto count_restart = [this](const std::string& oracle, bool is_exempt) {
    options_.judge->tally(oracle + ": restarts").JudgedUnless(is_exempt, kDiskIsHarmed);
  };
  const bool is_compared = !log_.has_lost() || (log_.intact() && entries->generations().knows_all);
  if (!log_.objects().empty()) count_restart(kLogShadowName, !is_compared);
  if (engine_.versions() > 0) count_restart(kEngineShadowName, harmed());
  // The state that a start has found is durable now, but after a loss OnLogDurable may not be
  // called for it.
  for (const auto& [name, object] : log_.objects()) {
    const LogState& found = object.log();
    EntryId& highest = on_platter_[name];
    highest =
        std::max(highest, found.pending.value != nullptr ? found.chosen.Next() : found.chosen);
  }
  CheckedEngine::Hooks hooks;
  hooks.after_apply = [this, &reader = stores->reader](std::string_view object,
                                                       const ElementBatch& batch) {
    CheckAgreement(object);
    if (reader != nullptr) reader->OnApplied(object, batch);
  };
  hooks.before_drop = [this](std::string_view object) { CheckDrop(object); };
  stores->engine = std::make_unique<CheckedEngine>(engine, &engine_, &context_, std::move(hooks));
  if (options_.read_one_batch_in > 0) {
    stores->reader = std::make_unique<EngineReader>(
        stores->engine.get(), executor, SubSeed(options_.seed, "engine reader", ++openings_),
        options_.read_one_batch_in);
  }
  return stores;
}

void StoreShadow::OnLogDurable(const EntryRecord& record, uint64_t sequence) {
  last_log_record_ = sequence;
  if (record.kind == EntryRecord::Kind::kRemoved) released_.erase(record.object);
  if (record.value == nullptr || record.value->elements == Value::Elements::kNone) return;
  EntryId& highest = on_platter_[record.object];
  highest = std::max(highest, record.entry);
}

void StoreShadow::OnEngineDurable(std::string_view object, EntryId entry) {
  ++engine_reports_;
  const auto fail = [&](const char* oracle, const char* why) {
    context_.fail(oracle, std::string(object) + ": the engine reports entry " + ToString(entry) +
                              " as durable, " + why);
  };
  if (!engine_.OnDurable(object, entry)) fail(kEngineShadowName, "which it was never given");
  const auto logged = on_platter_.find(ObjectStoredAs(object));
  if (kept_.JudgedUnless(harmed(), kDiskIsHarmed) &&
      (logged == on_platter_.end() || logged->second < entry)) {
    fail(kElementsKeptName, "which is not yet durable in the log");
  }
}

EntryId StoreShadow::DurableElements(std::string_view object) const {
  const auto under = [this](std::string_view name) {
    return std::min(engine_.OldestPossible(name).applied, engine_.LabelOf(name).applied);
  };
  return std::max(under(object), under(AlternateNameOf(object)));
}

bool StoreShadow::KeepsEntry(std::string_view name, EntryId entry) const {
  const LogShadow::Object& object = log_.Of(name);
  const auto released = released_.find(name);
  return (released == released_.end() || released->second < entry) &&
         object.possible.back().base <= entry && entry <= object.log().chosen &&
         object.chosen.contains(entry);
}

void StoreShadow::CheckAgreement(std::string_view stored_as) {
  if (!agreed_.JudgedUnless(falsified_, "the simulator has falsified elements")) return;
  const std::string_view object = ObjectStoredAs(stored_as);
  const EntryId entry = engine_.LabelOf(stored_as).applied;
  const uint64_t digest = engine_.DigestOf(stored_as);
  if (options_.digests->try_emplace({std::string(object), entry}, digest).first->second == digest) {
    return;
  }
  context_.fail(kElementsAgreeName, std::string(object) + ": the elements as of entry " +
                                        ToString(entry) +
                                        " differ from those of an earlier replica");
}

void StoreShadow::CheckRelease(std::string_view object, EntryId upto) {
  EntryId& released = released_[std::string(object)];
  released = std::max(released, upto);
  options_.on_discard(object);
  kept_.Judged();
  if (upto <= engine_.HighestDurable(object) ||
      upto <= engine_.HighestDurable(AlternateNameOf(object)))
    return;
  context_.fail(kElementsKeptName, std::string(object) + ": the log releases entry " +
                                       ToString(upto) + ", which is not yet durable in the engine");
}

// The oracle "elements can be rebuilt" also judges the objects that a node has handed over.
void StoreShadow::CheckDrop(std::string_view stored_as) const {
  const std::string_view object = ObjectStoredAs(stored_as);
  options_.on_discard(object);
  if (kept_.ExemptIf(harmed() || falsified_, kDiskIsHarmed)) return;
  const bool has_moved = options_.has_moved != nullptr && options_.has_moved(object);
  if (!kept_.JudgedUnless(has_moved, "the object has moved")) return;
  const EntryId dropped = engine_.LabelOf(stored_as).applied;
  const LogState& log = log_.Of(object).log();
  if (dropped == EntryId() || dropped > log.chosen || dropped < DurableElements(object) ||
      log.chosen_value->elements == Value::Elements::kNone) {
    return;
  }
  context_.fail(kElementsKeptName, std::string(object) +
                                       ": the engine drops the elements of entry " +
                                       ToString(dropped) + ", on which entry " +
                                       ToString(log.chosen) + " of the log depends");
}

}  // namespace paxosstore::sim
