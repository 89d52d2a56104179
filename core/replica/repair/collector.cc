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

// Returns whether this replica knows of an unfinished Paxos round that makes a deleted key's record
// in `slot` removable. Its own rounds on such records count unless they serve a client.
bool HasSkipsUnderWay(const EntryStore& store, const Objects& objects, uint32_t slot) {
  bool found = false;
  VisitSlot(store, slot, [&](const EntryStore::Summary& s) {
    if (found || !s.tombstone || IsInternalObject(s.object)) return;
    const Object* const object = objects.Peek(s.object);
    if (object == nullptr) return;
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
  absl::StatusOr<RequestWindow> window = RequestWindow::Decode(value->window);
  absl::StatusOr<model::ObjectState> state = model::DecodeObjectState(value->payload);
  if (!window.ok() || !state.ok()) return false;
  TombstoneSummary one;
  one.version_ = log.chosen();
  one.window_ = *std::move(window);
  one.state_ = *std::move(state);
  if (!value->skips()) one.window_.RememberProposal(value->id);
  Add(one);
  return true;
}

void TombstoneSummary::Add(const TombstoneSummary& other) {
  version_ = std::max(version_, other.version_);
  if (!PLANTED_BUG(kSkipForgetsRequests)) window_.Absorb(other.window_);
  state_.stamp_ms = std::max(state_.stamp_ms, other.state_.stamp_ms);
  state_.last_collection = std::max(state_.last_collection, other.state_.last_collection);
  state_.script_time_us = std::max(state_.script_time_us, other.state_.script_time_us);
}

bool TombstoneSummary::IsCoveredBy(const ObjectLog& default_log) const {
  TombstoneSummary kept;
  if (default_log.chosen() <= version_ || !kept.Add(default_log)) return false;
  TombstoneSummary both = kept;
  both.Add(*this);
  return both.window_ == kept.window_ && both.state_ == kept.state_;
}

ValuePtr TombstoneSummary::MakeSkip(ProposalId id) const {
  auto value = std::make_shared<Value>();
  value->id = id;
  value->window = window_.Encode();
  value->payload = model::Encode(state_);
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

void Collector::Step() {
  timer_ = TimerId();
  if (stopped_ || PLANTED_BUG(kTombstonesStay)) return;
  const Instant now = core_->Now();
  const Duration look_every = core_->options.tombstone_lifetime / kLooksPerLifetime;
  EntryStore& store = *core_->seam.store;
  if (store.data_format() < kDataFormatOfDefaultObjects || !store.HasRoom() ||
      !members_->generations->knows_all || core_->backlog.HoldsBackWrites()) {
    return StepIn(std::max(look_every, kCollectEvery));
  }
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
    return object == nullptr || !object->log().attempting();
  });
  for (size_t seen = 0; seen < kCollectedAtOnce && proposing_.size() < kSkipsUnderWayMax &&
                        !by_due_.empty() && by_due_.begin()->first <= now && !core_->failed;) {
    seen += Visit(by_due_.extract(by_due_.begin()).value().second);
  }
  Instant next = flushed_.empty() ? find_at_ : now;
  if (!by_due_.empty()) next = std::min(next, by_due_.begin()->first);
  if (!removable_.empty()) next = std::min(next, remove_at_);
  StepIn(std::max(next - now, kCollectEvery));
}

void Collector::FindSlots() {
  const EntryStore& store = *core_->seam.store;
  for (auto slot = store.NextSlotWithTombstone(0); slot.has_value();
       slot = store.NextSlotWithTombstone(*slot + 1)) {
    if (plans_.contains(*slot) || members_->groups.OfSlot(*slot) == nullptr) continue;
    DECISION(kWholeNode, "plans to collect the tombstones of slot {}", *slot);
    Schedule(*slot, LifetimeIn(*slot) - core_->options.tombstone_lifetime);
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

Duration Collector::LifetimeIn(uint32_t slot) const {
  const bool preferred = members_->Preferred(DefaultObjectOf(slot)) == core_->seam.self;
  return core_->options.tombstone_lifetime * (preferred ? 1 : 2);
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
    Schedule(plan->first, has_won ? Duration() : LifetimeIn(plan->first));
  } else {
    removable_[object.name] = object.log().chosen();
    // The slot's next garbage collection cycle is postponed, so that all replicas have time to
    // remove this deleted key's record. A new cycle would make the record unremovable again.
    const Duration pause = core_->options.tombstone_lifetime / 2;
    if (plan != plans_.end() && plan->second.due < core_->Now() + pause)
      Schedule(plan->first, pause);
  }
  StepIn(kCollectEvery);
}

size_t Collector::Visit(uint32_t slot) {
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
  if (!plan.summary.has_value() || plan.summary->IsCoveredBy(log))
    return VisitTombstones(slot, *default_object);
  // A new garbage collection cycle must wait for the Paxos rounds of the previous one, because it
  // would invalidate them. On slow disks, no record of a deleted key would then ever be removed.
  if (!log.attempting() && HasSkipsUnderWay(*core_->seam.store, *objects_, slot)) {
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
  for (const std::string& name : names) {
    const bool was_resident = objects_->Peek(name) != nullptr;
    Object* const object = objects_->Get(name);
    if (object == nullptr) return names.size();
    VisitTombstone(*object, default_object, plan);
    if (!was_resident && !core_->failed) objects_->Evict(name);
  }
  Schedule(slot, LifetimeIn(slot));
  return 1 + names.size();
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
    if (engine.Applied(name) == EntryId() && engine.ImportProgress(name).empty()) continue;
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
  SOMETIMES(kTombstoneRemoved);
  DECISION(name, "removes its tombstone");
  ++core_->stats.tombstones_removed;
  store.Write(RemovalOf(name), Done());
}

}  // namespace paxosstore
