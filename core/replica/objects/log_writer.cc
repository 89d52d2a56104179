#include "core/replica/objects/log_writer.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/prefetch.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {
namespace {

// Reports to `observer` a log record of `object` that is about to be written: the new acceptor
// state, and the ballot if the record begins an attempt. `log` is the object's log.
void ObserveWrite(ShardObserver& observer, std::string_view object, const ObjectLog& log,
                  const Effects::Write& write) {
  if (!write.state.has_value()) return;
  const EntryRecord& record = write.record;
  const Ballot ballot = log.attempt_ballot();
  // The first record of an attempt is a promise if its ballot is ordinary, and otherwise a vote.
  const auto first = ballot.IsOrdinary() ? EntryRecord::Kind::kPromise : EntryRecord::Kind::kAccept;
  if (!ballot.IsNone() && record.promised == ballot && record.kind == first &&
      record.entry == log.pending_entry()) {
    observer.OnBallot(object, record.entry, ballot, log.chosen_value().get());
  }
  observer.OnState(object, record.entry, *write.state);
}

}  // namespace

absl::Status LogWriter::ClaimFormatOf(std::string_view object, const ValuePtr& value) {
  EntryStore& store = *core_->seam.store;
  uint32_t format = 0;
  if (value != nullptr)
    format =
        std::max(model::DataFormatOf(value->payload), RequestWindow::DataFormatOf(value->window));
  if (IsDefaultObject(object) || (value != nullptr && value->skips()))
    format = std::max(format, kDataFormatOfDefaultObjects);
  if (format <= store.data_format()) return absl::OkStatus();
  DECISION(object, "raises the data format from {} to {}", store.data_format(), format);
  return store.RaiseDataFormat(format);
}

bool LogWriter::PrepareFor(std::string_view object, const ValuePtr& value) {
  absl::Status claimed = ClaimFormatOf(object, value);
  if (claimed.ok()) return true;
  DECISION(object, "ignores a value in a newer data format: {}", claimed);
  if (!absl::IsResourceExhausted(claimed)) core_->Fail(std::move(claimed));
  return false;
}

void LogWriter::Write(Object& object, Effects::Write& write) {
  write.record.object = object.name;
  if (absl::Status claimed = ClaimFormatOf(object.name, write.record.value); !claimed.ok())
    return core_->Fail(std::move(claimed));
  objects_->inheritance.BeforeWrite(object);
  write.record.handle = &object.host.in_store;
  if (write.record.kind == EntryRecord::Kind::kChosen) {
    object.host.live_in_store = write.record.value->live_keys;
  } else if (write.record.previous_is_chosen) {
    object.host.live_in_store = object.log().chosen_value()->live_keys;
  }
  if (core_->seam.observer != nullptr)
    ObserveWrite(*core_->seam.observer, object.name, object.log(), write);
  ++object.host.writes_in_flight;
  const uint64_t bytes = core_->backlog.OnWrite(write.record);
  core_->seam.store->Write(
      write.record, core_->IfDurable([this, &object, bytes, began = core_->TimeOfTurn(),
                                      entry = write.record.entry, state = std::move(write.state)] {
        Prefetch(&object);
        --object.host.writes_in_flight;
        core_->metrics.sync.Record(core_->backlog.OnDurable(bytes, began));
        if (!state.has_value()) return;
        const DecisionScope scope(object.name);
        ProtocolStep step;
        object.protocol.MarkDurable(entry, *state, step);
        objects_->CarryOut(object, std::move(step));
      }));
}

Done LogWriter::AwaitPending(Object& object) {
  ++object.host.writes_in_flight;
  return core_->IfDurable([this, &object, entry = object.log().pending_entry(),
                           state = object.log().pending().actual()] {
    --object.host.writes_in_flight;
    const DecisionScope scope(object.name);
    ProtocolStep step;
    object.protocol.MarkDurable(entry, state, step);
    objects_->CarryOut(object, std::move(step));
  });
}

// Corrects the store's count of live keys for this object. The store counts the keys of the entries
// that it knows to be chosen, but the object in memory may have a newer chosen entry.
void LogWriter::CountLive(Object& object) {
  const ValuePtr& value = object.log().chosen_value();
  const int64_t now = value == nullptr ? 0 : int64_t{value->live_keys} - object.host.live_in_store;
  if (now == object.host.live_difference) return;
  AddKeys(object.name, now - object.host.live_difference);
  object.host.live_difference = now;
}

EntryRecord LogWriter::TakeMark(Object& object) {
  CHECK(object.log().needs_mark());
  DECISION(object.name, "records that entry {} is chosen", object.log().chosen());
  EntryRecord mark = object.protocol.ChosenMark();
  mark.object = object.name;
  mark.handle = &object.host.in_store;
  object.host.live_in_store = object.log().chosen_value()->live_keys;
  CountLive(object);
  return mark;
}

void LogWriter::MarkChosen(Object& object) {
  core_->seam.store->Write(TakeMark(object), [core = core_, alive = core_->alive](absl::Status s) {
    if (!*alive || core->failed || s.ok()) return;
    Turn turn(core);
    core->Fail(std::move(s));
  });
}

uint64_t LogWriter::CountKeys(Slots slots) const {
  return static_cast<uint64_t>(static_cast<int64_t>(core_->seam.store->CountKeys(slots)) +
                               live_difference_.Sum(slots));
}

}  // namespace paxosstore
