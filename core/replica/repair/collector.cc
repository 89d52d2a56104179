#include "core/replica/repair/collector.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

// While there is work, a step follows after this time, and examines about this many objects.
constexpr Duration kCollectEvery = Milliseconds(10);
constexpr auto kCollectedAtOnce = THRESHOLD(kCollectedObjects, size_t{256});
// No further slot is visited while this many proposals are undecided.
constexpr auto kSkipsUnderWayMax = THRESHOLD(kCollectorProposals, size_t{512});
// One visit handles at most this many tombstones. The others are left for the next one.
constexpr auto kTombstonesPerVisitMax = THRESHOLD(kVisitedTombstones, size_t{4096});
// Messages about a default object name all records of the slot. To bound that cost, a slot is left
// alone while it has more than this many records for each tombstone.
constexpr size_t kRecordsPerTombstoneMax = 16;
// The collector checks for new tombstones, and removes records, this many times per tombstone
// lifetime.
constexpr int64_t kLooksPerLifetime = 16;

bool HasOpenRound(const Object& object) {
  const ObjectLog& log = object.log();
  bool promised = !log.pending().actual().promised.IsNone();
  for (ReplicaIndex i = 0; i < log.group().size; ++i)
    promised |= !log.pending().view(i).promised.IsNone();
  return promised || log.recovering() || !object.protocol.idle();
}

// Returns whether `object` has the same state as the default object. Promises that other replicas
// have reported for the default object count too: they did not apply to `object` while it had a
// record.
bool HasStateOfDefault(const Object& object, const Object& default_object) {
  return object.log().chosen_value() != nullptr &&
         SameValue(object.log().chosen_value(), default_object.log().chosen_value()) &&
         !HasOpenRound(object) && !HasOpenRound(default_object);
}

bool IsEngineHolding(const StorageEngine& engine, std::string_view name) {
  return engine.Applied(name) != EntryId() || !engine.ImportProgress(name).empty();
}

// Returns whether the row proposes a skip value, or has voted for one in a bundle.
bool IsSkippingAsRow(const ShardCore& core, std::string_view name) {
  StoreHandle handle;
  const StoredRow row = core.seam.store->FindRow(name, &handle);
  if (!row.memory->bundled) return false;
  ValueView value;
  return ParseValue(row.accepted.IsNone() ? core.row_path->ProposalOf(name).value
                                          : core.row_path->VoteOf(name, row),
                    &value) &&
         !value.IsPlain();
}

// Returns whether this replica knows of an unfinished Paxos round that makes a deleted key's record
// in `slot` removable. Its own rounds on such records count unless they serve a client.
bool HasSkipsUnderWay(const ShardCore& core, const Objects& objects, uint32_t slot) {
  bool found = false;
  VisitSlot(*core.seam.store, slot, [&](const EntryStore::Summary& s) {
    if (found || !s.tombstone || IsInternalObject(s.object)) return;
    const Object* const object = objects.Peek(s.object);
    if (object == nullptr) {
      found = s.pending && IsSkippingAsRow(core, s.object);
      return;
    }
    const ValuePtr& pending = object->log().pending().actual().value;
    const bool serves_client = object->HasBatch() || object->protocol.reading();
    // A record cannot be removed while its chosen skip value is being written.
    const bool awaits_disk = object->log().IsUnwritten() && object->writes_in_flight() > 0;
    found = (pending != nullptr && pending->skips()) ||
            ((object->log().attempting() || awaits_disk) && !serves_client);
  });
  return found;
}

}  // namespace

bool TombstoneSummary::Add(const ObjectLog& log) {
  const ValuePtr& value = log.chosen_value();
  if (value == nullptr) return true;
  ValueView view;
  view.id = value->id;
  view.window = value->window;
  view.payload = value->payload;
  view.skip_to = value->skip_to;
  return Add(log.chosen(), view);
}

bool TombstoneSummary::Add(EntryId version, const ValueView& value) {
  TombstoneSummary one;
  model::ObjectState state;
  if (!one.window_.Parse(value.window) || !model::DecodeObjectState(value.payload, &state))
    return false;
  one.version_ = version;
  one.stamp_ms_ = state.stamp_ms;
  one.script_time_us_ = state.script_time_us;
  one.last_collection_ = state.last_collection;
  if (value.skip_to == EntryId()) one.window_.RememberProposal(value.id);
  Add(one);
  return true;
}

void TombstoneSummary::Add(const TombstoneSummary& other) {
  version_ = std::max(version_, other.version_);
  if (!PLANTED_BUG(kSkipForgetsRequests)) window_.Absorb(other.window_);
  stamp_ms_ = std::max(stamp_ms_, other.stamp_ms_);
  script_time_us_ = std::max(script_time_us_, other.script_time_us_);
  last_collection_ = std::max(last_collection_, other.last_collection_);
}

bool TombstoneSummary::IsCoveredBy(const ObjectLog& default_log) const {
  TombstoneSummary of_default;
  return of_default.Add(default_log) && IsCoveredBy(of_default);
}

bool TombstoneSummary::IsCoveredBy(const TombstoneSummary& of_default) const {
  if (of_default.version_ <= version_ || of_default.stamp_ms_ < stamp_ms_ ||
      of_default.script_time_us_ < script_time_us_ ||
      of_default.last_collection_ < last_collection_)
    return false;
  RequestWindow both = of_default.window_;
  both.Absorb(window_);
  return both == of_default.window_;
}

ValuePtr TombstoneSummary::MakeSkip(ProposalId id) const {
  auto value = std::make_shared<Value>();
  value->id = id;
  value->window = window_.Encode();
  model::ObjectState state;
  state.stamp_ms = stamp_ms_;
  state.script_time_us = script_time_us_;
  state.last_collection = last_collection_;
  value->payload = model::Encode(state);
  value->skip_to = version_.Next();
  DECISION(kWholeNode,
           "sums up tombstones up to entry {} in value {}, with a request floor of entry {}",
           version_, id, window_.floor());
  return value;
}

void Collector::Start() { StepIn(core_->options.tombstone_lifetime / kLooksPerLifetime); }

void Collector::StepIn(Duration delay) {
  const Instant at = core_->Now() + delay;
  if (timer_ != TimerId() && step_at_ <= at) return;
  if (timer_ != TimerId()) core_->seam.executor->Cancel(timer_);
  step_at_ = at;
  timer_ = core_->seam.executor->After(delay, core_->Guarded([this] { Step(); }));
}

bool Collector::MayCollect() const {
  EntryStore& store = *core_->seam.store;
  return store.data_format() >= kDataFormatOfDefaultObjects && store.HasRoom() &&
         members_->generations->knows_all && !core_->backlog.HoldsBackWrites();
}

void Collector::Step() {
  timer_ = TimerId();
  if (stopped_ || PLANTED_BUG(kTombstonesStay)) return;
  const Instant now = core_->Now();
  const Duration look_every = core_->options.tombstone_lifetime / kLooksPerLifetime;
  EntryStore& store = *core_->seam.store;
  if (!MayCollect()) return StepIn(std::max(look_every, kCollectEvery));
  if (now >= find_at_) {
    find_at_ = now + look_every;
    FindSlots();
    if (store.counts().defaults > 0) DropOrphans();
  }
  if (now >= remove_at_ && !removable_.empty()) FlushEngine();
  for (size_t i = 0; i < 2 * kCollectedAtOnce && !flushed_.empty() && !core_->failed; ++i) {
    const auto next = flushed_.extract(flushed_.begin());
    Remove(next.key(), next.mapped());
  }
  std::erase_if(proposing_, [this](const std::string& name) {
    const Object* object = objects_->Peek(name);
    if (object != nullptr) return !object->log().attempting();
    return core_->row_path == nullptr || !core_->row_path->IsActive(name);
  });
  for (size_t seen = 0; seen < kCollectedAtOnce && proposing_.size() < kSkipsUnderWayMax &&
                        !by_due_.empty() && by_due_.begin()->first <= now && !core_->failed;) {
    const uint32_t slot = by_due_.extract(by_due_.begin()).value().second;
    seen += LeavesToPreferred(slot) ? 1 : Visit(slot);
  }
  Instant next = flushed_.empty() ? find_at_ : now;
  if (!by_due_.empty()) next = std::min(next, by_due_.begin()->first);
  if (!removable_.empty()) next = std::min(next, remove_at_);
  StepIn(std::max(next - now, kCollectEvery));
}

void Collector::FindSlots() {
  const EntryStore& store = *core_->seam.store;
  // A mass deletion, such as FLUSHALL, may end first. Each slot then needs only one cycle.
  const uint64_t keys = objects_->writer.CountKeys(Slots());
  if (std::exchange(keys_seen_, keys) > keys + kTombstonesPerVisitMax) return;
  for (auto slot = store.NextSlotWithTombstone(0); slot.has_value();
       slot = store.NextSlotWithTombstone(*slot + 1)) {
    if (plans_.contains(*slot) || members_->groups.OfSlot(*slot) == nullptr) continue;
    DECISION(kWholeNode, "plans to collect the tombstones of slot {}", *slot);
    Schedule(*slot, FirstWaitIn(*slot));
  }
}

// A log that was damaged may have lost the record of an object that the others have removed since.
// Then only the engine still names it. One pass after each start and each loss finds such objects.
void Collector::DropOrphans() {
  if (sweep_.generation != members_->generations->own) sweep_ = {members_->generations->own, ""};
  if (!sweep_.after.has_value()) return;
  std::vector<std::string> names;
  core_->seam.engine->Visit(*sweep_.after, kTombstonesPerVisitMax,
                            [&](std::string_view name, EntryId) { names.emplace_back(name); });
  sweep_.after = names.size() < kTombstonesPerVisitMax ? std::nullopt : std::optional(names.back());
  for (const std::string& name : names) {
    if (core_->failed || core_->seam.store->SummaryOf(name).has_value()) continue;
    if (Object* object = objects_->Get(name)) applier_->BringUp(*object);
  }
}

bool Collector::IsPreferredIn(uint32_t slot) const {
  return members_->Preferred(DefaultObjectOf(slot)) == core_->seam.self;
}

Duration Collector::LifetimeIn(uint32_t slot) const {
  return core_->options.tombstone_lifetime * (IsPreferredIn(slot) ? 1 : 2);
}

// After a mass deletion, all replicas fall behind with their own slots. Taking over those of the
// others would then only repeat their work. Returns true if the due `slot` was postponed for that.
bool Collector::LeavesToPreferred(uint32_t slot) {
  const Plan& plan = plans_.at(slot);
  const Instant now = core_->Now();
  const Duration lifetime = core_->options.tombstone_lifetime;
  if (IsPreferredIn(slot)) {
    if (plan.due != Instant() && now - plan.due > lifetime / 2 + kCollectEvery)
      behind_until_ = now + lifetime * 2;
    return false;
  }
  if (now >= behind_until_ || plan.summary.has_value()) return false;
  Schedule(slot, lifetime);
  return true;
}

// The other replicas first examine a slot when the preferred one has normally emptied it.
Duration Collector::FirstWaitIn(uint32_t slot) const {
  return (LifetimeIn(slot) - core_->options.tombstone_lifetime) * 7 / 4;
}

void Collector::Schedule(uint32_t slot, Duration delay) {
  Plan& plan = plans_[slot];
  by_due_.erase({plan.due, slot});
  plan.due = core_->Now() + delay;
  by_due_.emplace(plan.due, slot);
}

void Collector::OnChosen(Object& object) {
  if (!object.log().chosen_value()->skips()) return;
  const auto plan = plans_.find(SlotOfObject(object.name));
  if (IsDefaultObject(object.name)) {
    if (plan == plans_.end()) return;
    // A new garbage collection cycle has begun in this slot. If it does not cover all deleted keys
    // that this replica had planned to collect, the plan is dropped. The replica then helps to
    // finish this cycle before it starts another.
    std::optional<TombstoneSummary>& summary = plan->second.summary;
    if (summary.has_value() && !summary->IsCoveredBy(object.log())) summary.reset();
    if (!std::exchange(plan->second.proposed, false)) return;
    // Only the replica whose skip value was chosen for the default object proposes it to the slot's
    // tombstones at once. Competing proposals for every tombstone would keep the disks busy and
    // starve the clients.
    const bool has_won = object.log().chosen_value()->id.proposer == core_->seam.self;
    SOMETIMES_IF(!has_won, kTombstonesLeftToWinner);
    // The winner's visit goes ahead of all overdue ones, so that the others do not take over.
    Schedule(plan->first, has_won ? Instant() - core_->Now() : LifetimeIn(plan->first));
  } else {
    removable_[object.name] = object.log().chosen();
    Postpone(SlotOfObject(object.name));
  }
  StepIn(kCollectEvery);
}

// The record is removed at once if nothing has to be loaded or flushed for that.
void Collector::OnRowSkipped(std::string_view name, EntryId version, ProposalId id) {
  const uint32_t slot = SlotOfObject(name);
  Postpone(slot);
  const Object* const default_object = objects_->Peek(DefaultObjectOf(slot));
  if (default_object != nullptr && default_object->log().chosen() == version &&
      default_object->log().chosen_value()->id == id && !HasOpenRound(*default_object) &&
      applier_->drops() == drops_flushed_ && !IsEngineHolding(*core_->seam.engine, name) &&
      !stopped_ && MayCollect())
    return WriteRemoval(name);
  removable_[std::string(name)] = version;
  StepIn(kCollectEvery);
}

// Postpones the slot's next cycle, so that all replicas have time to remove the records that have
// got a skip value. A new cycle would make those records unremovable again.
void Collector::Postpone(uint32_t slot) {
  const Duration pause = core_->options.tombstone_lifetime / 2;
  const auto plan = plans_.find(slot);
  if (plan != plans_.end() && plan->second.due < core_->TimeOfTurn() + pause) Schedule(slot, pause);
}

size_t Collector::Visit(uint32_t slot) {
  if (core_->seam.store->counts().tombstones == 0) return plans_.erase(slot);
  Object* const default_object = objects_->Get(DefaultObjectOf(slot));
  if (default_object == nullptr) {
    plans_.erase(slot);
    return 1;
  }
  const ObjectLog& log = default_object->log();
  Plan& plan = plans_.at(slot);
  plan.proposed = false;
  if (log.recovering() || !log.group().IsQuorum(members_->health.Voters(log.group()))) {
    Schedule(slot, LifetimeIn(slot));
    return 1;
  }
  // A replica can remove a tombstone at once only if it knows the default object's newest entry.
  objects_->SendNotice(*default_object);
  if (!plan.summary.has_value() || plan.summary->IsCoveredBy(log))
    return VisitTombstones(slot, *default_object);
  // A new garbage collection cycle must wait for the Paxos rounds of the previous one, because it
  // would invalidate them. On slow disks, no record of a deleted key would then ever be removed.
  if (!log.attempting() && HasSkipsUnderWay(*core_, *objects_, slot)) {
    DECISION(default_object->name, "does not advance yet: tombstones are still being skipped");
    return VisitTombstones(slot, *default_object);
  }
  Schedule(slot, LifetimeIn(slot));
  plan.proposed = true;
  TombstoneSummary next = *plan.summary;
  if (next.Add(log)) {
    SOMETIMES(kDefaultAdvanced);
    Propose(*default_object,
            next.MakeSkip({core_->seam.self, log.group().incarnation, ++core_->last_proposal}));
  }
  return 1;
}

size_t Collector::VisitTombstones(uint32_t slot, const Object& default_object) {
  std::vector<std::string> names;
  size_t records = 0, tombstones = 0;
  bool default_is_open = false;
  VisitSlot(*core_->seam.store, slot, [&](const EntryStore::Summary& s) {
    default_is_open |= s.tombstone && s.object == default_object.name;
    if (IsInternalObject(s.object)) return;
    ++records;
    // A tombstone at the default object's version is probably redundant already, and its removal
    // needs no message.
    if (s.tombstone && s.chosen == default_object.log().chosen() && !s.pending)
      removable_.emplace(s.object, s.chosen);
    if (s.tombstone && ++tombstones <= kTombstonesPerVisitMax) names.emplace_back(s.object);
  });
  Plan& plan = plans_.at(slot);
  const bool has_advanced = std::exchange(plan.summary, std::nullopt).has_value();
  if (tombstones == 0 && !default_is_open) {
    plans_.erase(slot);
    return 1;
  }
  if (!has_advanced && !default_is_open && records > tombstones * kRecordsPerTombstoneMax) {
    Schedule(slot, LifetimeIn(slot) * 4);
    return 1 + records / kRecordsPerTombstoneMax;
  }
  std::erase_if(plan.prepared, [this](const auto& prepared) {
    const auto& [name, entry] = prepared.first;
    const auto record = core_->seam.store->SummaryOf(name);
    return !record.has_value() || record->chosen >= entry;
  });
  // An abandoned promise would make each new object of the slot begin with a prepare.
  if (default_is_open && !plan.summary.emplace().Add(default_object.log())) plan.summary.reset();
  const size_t examined = names.size();
  if (core_->row_path != nullptr) VisitRows(names, default_object, plan);
  for (const std::string& name : names) {
    const bool was_resident = objects_->Peek(name) != nullptr;
    Object* const object = objects_->Get(name);
    if (object == nullptr) return examined;
    VisitTombstone(*object, default_object, plan);
    if (!was_resident && !core_->failed) objects_->Evict(name);
  }
  // A replica that has waited longer than a lifetime for its first visit makes up for that now.
  const Duration first_cycle = LifetimeIn(slot) * 2 - core_->options.tombstone_lifetime;
  Schedule(slot,
           std::exchange(plan.is_new, false) ? first_cycle - FirstWaitIn(slot) : LifetimeIn(slot));
  return 1 + examined;
}

void Collector::VisitRows(std::vector<std::string>& names, const Object& default_object,
                          Plan& plan) {
  TombstoneSummary of_default;
  if (!of_default.Add(default_object.log()) || PLANTED_BUG(kRemovedWithoutSkip)) return;
  std::string encoded;
  ValueView skip;
  if (const ValuePtr& value = default_object.log().chosen_value(); value != nullptr) {
    EncodeValue(*value, encoded);
    CHECK(ParseValue(encoded, &skip));
  }
  RowPath& path = *core_->row_path;
  std::erase_if(names, [&](const std::string& name) {
    if (core_->failed || path.IsActive(name)) return true;
    if (!objects_->forms.MakeRow(name)) return false;
    StoreHandle handle;
    const Row row = objects_->rows.Find(name, &handle);
    if (row.stored.memory != nullptr && row.stored.memory->bundled) return true;
    ValueView value;
    TombstoneSummary summary;
    if (!objects_->rows.TryRead(row, &value) || value.id == skip.id || value.live_keys > 0 ||
        !summary.Add(VersionOf(row.stored), value))
      return false;
    if (!summary.IsCoveredBy(of_default)) {
      (plan.summary.has_value() ? *plan.summary : plan.summary.emplace()).Add(summary);
      return true;
    }
    if (!path.ProposeSkip(row, value, skip)) return false;
    proposing_.push_back(name);
    return true;
  });
  path.SendSkips();
}

void Collector::VisitTombstone(Object& object, const Object& default_object, Plan& plan) {
  const ObjectLog& log = object.log();
  if (!object.Idle() || log.recovering()) return;
  if (log.HoldsPendingValue()) return objects_->Settle(object);
  if (log.chosen_value() != nullptr && log.chosen_value()->live_keys > 0) return;
  TombstoneSummary summary;
  if (!summary.Add(log)) return;
  if (HasStateOfDefault(object, default_object)) return;
  // A node that has prepared the entry may still be sending a large value. A skip value would
  // overtake each of its attempts, so the promise counts as abandoned only after a time-out.
  const Ballot promised = log.pending().actual().promised;
  bool awaits_value = false;
  if (!promised.IsNone() && promised.replica != core_->seam.self) {
    const Instant now = core_->Now();
    const auto seen = plan.prepared.try_emplace({object.name, log.pending_entry()}, now).first;
    awaits_value = now - seen->second < core_->options.request_timeout;
  }
  if (!summary.IsCoveredBy(default_object.log())) {
    (plan.summary.has_value() ? *plan.summary : plan.summary.emplace()).Add(summary);
  } else if (awaits_value) {
    SOMETIMES(kTombstoneLeftToProposer);
    DECISION(object.name, "does not skip yet: it has promised ballot {}", promised);
  } else if (PLANTED_BUG(kRemovedWithoutSkip)) {
    removable_[object.name] = log.chosen();
  } else {
    Propose(object, default_object.log().chosen_value());
  }
}

void Collector::Propose(Object& object, ValuePtr value) {
  if (!object.protocol.idle()) return;
  DECISION(object.name, "proposes value {} to skip from entry {} to {}", value,
           object.log().chosen(), value->skip_to);
  proposing_.push_back(object.name);
  objects_->Propose(object, std::move(value));
}

// The engine's removal of elements has to be durable before the record goes. After a crash nothing
// else would refer to those elements.
void Collector::FlushEngine() {
  remove_at_ = core_->Now() + core_->options.tombstone_lifetime / kLooksPerLifetime;
  StorageEngine& engine = *core_->seam.engine;
  for (const auto& [name, version] : removable_) {
    if (!IsEngineHolding(engine, name)) continue;
    if (Object* object = objects_->Get(name)) applier_->BringUp(*object);
    if (core_->failed) return;
  }
  auto go_on = [this, batch = std::exchange(removable_, {}), drops = applier_->drops()]() mutable {
    drops_flushed_ = drops;
    flushed_.merge(batch);
    StepIn(kCollectEvery);
  };
  if (applier_->drops() == drops_flushed_) return go_on();
  engine.Flush(core_->IfDurable(std::move(go_on)));
}

void Collector::Remove(const std::string& name, EntryId version) {
  EntryStore& store = *core_->seam.store;
  if (!store.SummaryOf(name).has_value()) return;
  Object* const object = objects_->Get(name);
  const Object* const default_object =
      object == nullptr ? nullptr : objects_->inheritance.DefaultOf(name);
  if (default_object == nullptr || object->log().chosen() != version || object->IsInEngine())
    return;
  if (!HasStateOfDefault(*object, *default_object) && !PLANTED_BUG(kRemovedWithoutSkip)) return;
  objects_->SendNotice(*object);
  DECISION(name,
           "tries to remove its tombstone of entry {}, value {}; the default object has entry {}, "
           "value {}",
           version, object->log().chosen_value(), default_object->log().chosen(),
           default_object->log().chosen_value());
  if (!objects_->Evict(name)) {
    removable_.emplace(name, version);
    return;
  }
  WriteRemoval(name);
}

void Collector::WriteRemoval(std::string_view name) {
  SOMETIMES(kTombstoneRemoved);
  DECISION(name, "removes its tombstone");
  ++core_->stats.tombstones_removed;
  core_->seam.store->Write(RemovalOf(std::string(name)), Done());
}

}  // namespace paxosstore
