#include "core/replica/objects/object_forms.h"

#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

namespace {

// One task demotes at most this many objects, so that it does not delay requests.
constexpr auto kDemotedAtOnce = THRESHOLD(kDemotedObjects, 256);

}  // namespace

std::optional<LogState> ObjectForms::StateOfRow(const Row& row) const {
  const RowMemory* const memory = row.stored.memory;
  if (memory == nullptr) return std::nullopt;
  CHECK(memory->cached() || !memory->learned);
  if (!memory->cached() && row.stored.chosen != EntryId()) return std::nullopt;
  if (!memory->cached() && !memory->bundled) return std::nullopt;
  LogState state;
  if (!memory->learned) state.pending = {row.stored.promised, row.stored.accepted, nullptr};
  if (!state.pending.accepted.IsNone()) {
    const std::string_view voted = core_->row_path->VoteOf(row.name, row.stored);
    if (voted.empty()) return std::nullopt;
    state.pending.value = *DecodeValue(voted);
  }
  state.chosen = VersionOf(row.stored);
  if (memory->cached()) state.chosen_value = *DecodeValue(memory->value());
  return state;
}

ObjectForms::TakenRow ObjectForms::TakeRow(std::string_view name) {
  StoreHandle handle;
  const Row row = objects_->rows.Find(name, &handle);
  if (row.stored.memory == nullptr) return {};
  TakenRow taken{StateOfRow(row), HistoryOf(row.stored, core_->seam.self),
                 row.stored.memory->bundled, row.stored.chosen_keys, objects_->rows.ChosenAt(row)};
  if (taken.history.proposed) {
    const RowPath::Proposal proposal = core_->row_path->ProposalOf(name);
    taken.history.chosen_at = proposal.previous_chosen_at;
    taken.history.unsynced &= !proposal.durable;
    if (row.stored.accepted.IsNone()) taken.history.prepared = *DecodeValue(proposal.value);
  }
  if (TRIGGER(taken.history.unsynced, kEarlierRecordDenied))
    taken.history.durable = objects_->rows.DurableOf(row);
  SOMETIMES_IF(!taken.history.durable.promised.IsNone(), kPromotedBetweenSyncs);
  DECISION_IF(taken.bundled || taken.state.has_value(), name,
              "promotes the row at entry {} (waits for a sync: {}; it is in a bundle: {})",
              VersionOf(row.stored), taken.history.unsynced, taken.bundled);
  objects_->rows.Clear(row);
  return taken;
}

void ObjectForms::Promote(Object& object, const TakenRow& taken) {
  // A row whose record has turned out to be damaged leaves only its requests.
  if (!object.log().recovering()) {
    object.protocol.Resume(taken.history);
    if (taken.history.needs_mark) {
      object.host.live_in_store = taken.keys_in_store;
      objects_->writer.CountLive(object);
    }
    if (taken.chosen_at.has_value()) {
      object.host.chosen_at = *taken.chosen_at;
      object.host.last_writer = object.log().chosen_value()->id.proposer;
    }
    if (taken.history.unsynced) {
      SOMETIMES(kPromotedBeforeSync);
      core_->seam.store->Barrier(objects_->writer.AwaitPending(object));
    }
    if (taken.bundled && !taken.history.proposed) objects_->pending.Watch(object);
  }
  if (core_->row_path != nullptr) core_->row_path->HandOver(object);
  DemoteLater(object);
}

void ObjectForms::ResendAt(Object& object, Instant sent_at, Instant resend_at) {
  object.host.proposed_at = sent_at;
  ProtocolStep step;
  object.protocol.ResendIn(resend_at - core_->Now(), step);
  objects_->Do(object, step);
}

void ObjectForms::MarkDurable(Object& object, EntryId entry, RowBallots ballots) {
  const Instance& pending = object.log().pending();
  if (pending.durable().promised > ballots.promised) return;
  const DecisionScope scope(object.name);
  ProtocolStep step;
  object.protocol.MarkDurable(entry, {ballots.promised, ballots.accepted, pending.actual().value},
                              step);
  objects_->CarryOut(object, std::move(step));
}

bool ObjectForms::FitsRow(const Object& object) const {
  const ValuePtr& value = object.log().chosen_value();
  if (value != nullptr && value->elements != Value::Elements::kNone) return false;
  return core_->row_path != nullptr && !objects_->sender.IsLarge(value) &&
         !IsInternalObject(object.name);
}

bool ObjectForms::SaveInRow(Object& object) {
  const ObjectLog& log = object.log();
  if (!FitsRow(object) || !object.Idle() || object.IsContended() || object.IsInEngine())
    return false;
  if (log.recovering() || !log.pending().actual().promised.IsNone()) return false;
  SOMETIMES(kObjectDemoted);
  DECISION(object.name, "demotes the object to a row at entry {}", log.chosen());
  objects_->SendNotice(object);
  const Row row = objects_->rows.Find(object.name, &object.host.in_store);
  if (row.stored.memory == nullptr || log.chosen_value() == nullptr) return true;
  // A row can owe a mark only if its value was chosen at the ballot that the store has.
  if (log.needs_mark() && (row.stored.accepted != log.chosen_ballot() || row.stored.has_elements))
    objects_->writer.MarkChosen(object);
  RowHistory history;
  history.needs_mark = log.needs_mark();
  history.owned = log.MayGoFast() && !log.IsUnwritten();
  objects_->writer.AddKeys(object.name, -std::exchange(object.host.live_difference, 0));
  objects_->rows.Fill(row, *log.chosen_value(), history, object.chosen_at());
  return true;
}

bool ObjectForms::MakeRow(std::string_view name) {
  Object* const object = resident_->Find(name);
  if (object == nullptr) return true;
  if (!SaveInRow(*object)) return false;
  resident_->Remove(*object);
  return true;
}

void ObjectForms::DemoteLater(Object& object) {
  Unlink<DemoteTag>(object);
  if (!FitsRow(object)) return;
  recent_.push_back(object);
  if (std::exchange(armed_, true)) return;
  core_->seam.executor->After(kDemoteAfter, core_->Guarded([this] { DemoteDue(); }));
}

// An object with work in progress stays a candidate. One that cannot be a row for another reason,
// such as a pending promise, becomes a candidate again with its next chosen entry.
void ObjectForms::DemoteDue() {
  for (int i = 0; i < kDemotedAtOnce && !due_.empty(); ++i) {
    Object& object = due_.front();
    due_.pop_front();
    if (!object.Idle()) {
      recent_.push_back(object);
    } else if (SaveInRow(object)) {
      resident_->Remove(object);
    }
  }
  const Duration pause = due_.empty() ? kDemoteAfter : Duration();
  if (due_.empty()) due_.swap(recent_);
  armed_ = !due_.empty();
  if (armed_) core_->seam.executor->After(pause, core_->Guarded([this] { DemoteDue(); }));
}

}  // namespace paxosstore
