#include "core/replica/objects/objects.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/paxoslog/default_object.h"

namespace paxosstore {
namespace {

// PendingWatch knows only the objects in memory. So an object that is evicted while it is watched
// gets a timer of its own, which loads it again if its entry may still be undecided.
void SettleAfterEviction(ShardCore* core, Objects* objects, const Object& evicted) {
  auto settle = [core, objects, name = evicted.name, entry = evicted.log().pending_entry()] {
    const auto stored = core->seam.store->SummaryOf(name);
    if (stored.has_value() && stored->chosen >= entry) return;
    Object* const object = objects->Get(name);
    if (object != nullptr && object->log().pending_entry() == entry)
      objects->pending.Settle(*object);
  };
  core->seam.executor->After(std::max(Duration(), evicted.host.settle_at - core->Now()),
                             core->Guarded(std::move(settle)));
}

}  // namespace

// --- loading and eviction

Object* Objects::Get(std::string_view name) {
  const Group* const group = members_->groups.Of(name);
  if (group == nullptr) return nullptr;
  if (Object* object = Find(name); object != nullptr) return object;
  EntryStore& store = *core_->seam.store;
  ObjectForms::TakenRow row = forms.TakeRow(name);
  absl::StatusOr<LogState> stored =
      row.state.has_value() ? *std::move(row.state) : store.Load(name);
  if (absl::IsDataLoss(stored.status()) && group->size > 1 && store.Forget(name)) {
    DECISION(name, "forgets its votes: {}", stored.status());
    stored = store.Load(name);
    if (stored.ok()) {
      SOMETIMES(kObjectForgotten);
      core_->events->OnForgotten();
    }
  }
  if (!stored.ok()) {
    core_->Fail(stored.status());
    return nullptr;
  }
  const bool unrecorded = stored->unrecorded;
  const Object* const inherits = unrecorded ? inheritance.DefaultOf(name) : nullptr;
  if (core_->failed) return nullptr;
  if (inherits != nullptr) *stored = StateOf(inherits->log());
  if (PLANTED_BUG(kPendingNotLoaded) && !row.bundled) stored->pending = {};
  // The replica must not vote until its bootstrap is durable: after a crash it would be neither a
  // new replica nor one that the others can vouch for.
  if (members_->generations.bootstrapping()) stored->recovering = true;
  const uint32_t live = stored->chosen_value == nullptr ? 0 : stored->chosen_value->live_keys;
  if (stored->recovering && core_->seam.observer != nullptr) {
    core_->seam.observer->OnRecovering(name, stored->chosen);
  }
  const DecisionScope scope(name);
  DECISION(name,
           "loads entry {} with the pending state ({}) (recovering: {}, owner of the first entry: "
           "node {})",
           stored->chosen, stored->pending, stored->recovering, OwnerOfFirstEntry(name));
  Object& object = resident_.Add(std::make_unique<Object>(
      std::string(name),
      ObjectProtocol(group, &core_->pace, *std::move(stored), OwnerOfFirstEntry(name)),
      core_->seam.engine));
  object.host.live_in_store = live;
  if (unrecorded) inheritance.OnLoaded(object, inherits);
  forms.Promote(object, row);
  Notify(&ObjectListener::OnLoaded, object);
  return core_->failed ? nullptr : &object;
}

void Objects::Notify(void (ObjectListener::*event)(Object&), Object& object) {
  for (ObjectListener* listener : listeners_) {
    if (!core_->failed) (listener->*event)(object);
  }
}

// A replica that has lost data may already have used its right to the first entry. After a change
// of members, so may the replica that was preferred before.
NodeId Objects::OwnerOfFirstEntry(std::string_view name) const {
  // The objects that inherit from a default object have owners of their own.
  if (IsDefaultObject(name)) return NodeId();
  const Generations& generations = *members_->generations;
  if (generations.own != Generation() || !generations.knows_all) return NodeId();
  if (members_->configuration.changed() && !PLANTED_BUG(kFirstEntryOwnedAnew)) return NodeId();
  return members_->Preferred(name);
}

void Objects::Regroup() {
  ForEach([this](Object& object) {
    const DecisionScope scope(object.name);
    ProtocolStep step;
    if (const Group* group = members_->groups.Of(object.name)) {
      object.protocol.Regroup(group, OwnerOfFirstEntry(object.name), step);
    } else {
      DECISION(object.name, "no longer holds the object in configuration {}",
               members_->configuration.id);
      object.protocol.Retire(step);
      Notify(&ObjectListener::OnMovedAway, object);
      Unlink<SettleTag>(object);
      notices_.Forget(object);
    }
    Do(object, step);
  });
}

bool Objects::Evict(std::string_view name) {
  Object* const object = Find(name);
  if (object == nullptr) {
    StoreHandle handle;
    const Row row = rows.Find(name, &handle);
    const RowMemory* const memory = row.stored.memory;
    if (memory != nullptr && (memory->bundled || memory->unsynced)) return false;
    rows.Mark(row);
    rows.Clear(row);
    return true;
  }
  if (!object->Idle()) return false;
  if (object->log().needs_mark()) writer.MarkChosen(*object);
  resident_.Remove(*object);
  return true;
}

void Objects::EndTurn() {
  sender.EndTurn();
  const size_t keep = BUGGIFY(kEvictAtOnce) ? 0 : core_->options.resident_objects_max;
  const uint64_t keep_bytes = core_->options.resident_bytes_max;
  // Objects and rows share the limits. Each form may use what the other leaves, or half.
  const uint64_t objects_max = keep - std::min(rows.size(), keep / 2);
  const uint64_t object_bytes_max = keep_bytes - std::min(rows.bytes(), keep_bytes / 2);
  resident_.Shrink(objects_max, object_bytes_max, [this](Object& object) {
    if (core_->failed) return;
    SOMETIMES_IF(IsLinked<NoticeTag>(object), kNoticeSentOnEviction);
    if (forms.SaveInRow(object)) return;
    DECISION(object.name, "evicts the object from memory at entry {}", object.log().chosen());
    if (IsLinked<SettleTag>(object)) SettleAfterEviction(core_, this, object);
    // A replica that has lost its disk learns of a new object only from this notice.
    notices_.Send(object);
    if (!object.log().needs_mark()) return;
    SOMETIMES(kMarkedOnLeaving);
    writer.MarkChosen(object);
  });
  if (core_->failed) return;
  rows.Shrink(keep - std::min(resident_.size(), objects_max),
              keep_bytes - std::min(resident_.bytes(), object_bytes_max));
}

// --- carrying out protocol steps

void Objects::Propose(Object& object, ValuePtr value) {
  CHECK(value != nullptr);

  // The unanimous path is avoided under contention, because competing writers would split the
  // votes.
  const bool unanimous =
      !object.IsContended() && unanimity.Suits(object.log(), *value) && !BUGGIFY(kPrepareAnyway);
  const bool fast = object.log().MayGoFast();
  ShardStats& stats = core_->stats;
  ++stats.entries_proposed;
  ++(unanimous ? stats.unanimous_proposals : fast ? stats.fast_proposals : stats.prepares);
  if (unanimous) object.host.proposed_at = core_->Now();
  // The proposal itself notifies the other replicas that the previous entry is chosen.
  if (fast || unanimous) notices_.Forget(object);
  const DecisionScope scope(object.name);
  ProtocolStep step;
  object.protocol.Propose(std::move(value), step, unanimous);
  CarryOut(object, std::move(step));
}

// Treats a forwarded request as a hint about the health of the peers: it would have been sent to
// the preferred replica if that replica were healthy.
void Objects::OnForwarded(const ForwardQuery& query) {
  if (query.request.delegated) return;
  if (query.round % kAttemptsMax > 0 && !PLANTED_BUG(kReadAwaitsDeadTwice))
    members_->health.Suspect();
  if (!MayWrite(query.request)) return;
  const NodeId preferred = members_->Preferred(query.request.object);
  DECISION_IF(preferred != core_->seam.self, query.request.object,
              "gets attempt {} of a write that has passed the preferred node {} by",
              query.round % kAttemptsMax + 1, preferred);
  if (preferred != core_->seam.self && !PLANTED_BUG(kDeadAwaitedTwice))
    unanimity.OnPassedBy(preferred);
}

void Objects::CarryOut(Object& object, ProtocolStep&& step) {
  Do(object, step);
  if (core_->failed) return;

  if (step.fell_back) ++core_->stats.prepares;
  if (step.notice) notices_.Owe(object);
  const NodeId writer_before = object.host.last_writer;
  if (step.chosen) OnChosen(object);
  const bool changed_hands = writer_before != NodeId() && writer_before != object.host.last_writer;
  Weigh(object);
  if (step.progress) core_->scheduler->Advance(object);
  // The writer has changed, so the next write will likely arrive at another replica again, and wait
  // there for the commit notice.
  if (step.notice && changed_hands && !core_->failed) notices_.Hurry(object);
  core_->scheduler->OnActivity(object);
  if (!core_->failed) object.protocol.CheckInvariants();
}

void Objects::OnChosen(Object& object) {
  if (core_->seam.observer != nullptr) {
    core_->seam.observer->OnChosen(object.name, object.log().chosen(),
                                   *object.log().chosen_value());
  }
  Unlink<SettleTag>(object);
  unanimity.OnChosen(object.log(), std::exchange(object.host.two_voted_at, {}));
  object.host.recovered = false;
  object.host.last_writer = object.log().chosen_value()->id.proposer;
  object.host.chosen_at = core_->Now();
  forms.DemoteLater(object);
  Notify(&ObjectListener::OnChosen, object);
  if (core_->failed) return;
  // Until the store knows that this entry is chosen, it keeps the previous one, which may be large.
  EntryStore& store = *core_->seam.store;
  const bool is_short = MUTATE(kMarkedOnlyWhenFull, store.ShortOfRoom(), !store.HasRoom());
  const bool mark_at_once = is_short || BUGGIFY(kMarkAtOnce);
  DECISION_IF(store.ShortOfRoom(), object.name,
              "is short of disk space at entry {} (records it as chosen at once: {})",
              object.log().chosen(), mark_at_once);
  if (object.log().needs_mark() && mark_at_once) writer.MarkChosen(object);
}

void Objects::Do(Object& object, ProtocolStep& step) {
  struct Dispatch {
    Objects* parts;
    Object& object;
    void operator()(Effects::Write& write) const { parts->writer.Write(object, write); }
    void operator()(ProtocolStep::Send& send) const { parts->sender.Send(object, send); }
    void operator()(ProtocolStep::Ask& ask) const { parts->sender.Ask(object, ask); }
    void operator()(ProtocolStep::SetAlarm& set) const { parts->alarms_.Set(object, set); }
    void operator()(ProtocolStep::StopAlarm&) const { parts->alarms_.Stop(object); }
  };
  Touch(object);
  for (ProtocolStep::Action& action : step.actions) {
    if (core_->failed) return;
    std::visit(Dispatch{this, object}, action);
  }
  writer.CountLive(object);
}

void Objects::Receive(Object& object, NodeId from, const ReadReply& reply) {
  if (object.host.sent.has_value())
    (*object.host.sent)[object.log().group().IndexOf(from)].writing = reply.writing;
  const DecisionScope scope(object.name);
  ProtocolStep step;
  object.protocol.Receive(from, reply, step);
  if (step.caught_up) ++core_->stats.catch_ups;
  CarryOut(object, std::move(step));
}

void Objects::StartRead(Object& object, bool settles) {
  ++core_->stats.quick_reads;
  const DecisionScope scope(object.name);
  ProtocolStep step;
  object.protocol.StartRead(
      core_->NextRound(), settles,
      MUTATE(kSilentAskedFirst, members_->health.Silent(object.log().group()), ReplicaSet()), step);
  Do(object, step);
  core_->scheduler->OnActivity(object);
}

void Objects::Settle(Object& object) {
  StartRead(object, /*settles=*/true);
  core_->scheduler->Advance(object);
}

std::optional<LogState> Objects::Recall(std::string_view name) {
  Object* object = Find(name);
  if (object == nullptr) {
    StoreHandle handle;
    const Row row = rows.Find(name, &handle);
    std::optional<LogState> state = forms.StateOfRow(row);
    // Without a state, the store forgets the object, and so must the row.
    state.has_value() ? rows.SkipMark(row) : rows.Clear(row);
    return state;
  }
  // No chosen mark has to be written, because the store receives the state returned below.
  if (object->log().needs_mark()) writer.TakeMark(*object);
  return StateOf(object->log());
}

}  // namespace paxosstore
