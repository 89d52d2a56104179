#include "core/replica/membership/state_transfer.h"

#include <memory>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/replica/objects/row_marker.h"

namespace paxosstore {

template <typename F>
auto StateTransfer::InThisRun(F work) {
  return [this, alive = core_->alive, run = run_, work = std::move(work)](auto... told) mutable {
    if (!*alive || core_->failed || run != run_) return;
    Turn turn(core_);
    work(std::move(told)...);
  };
}

void StateTransfer::Stop() {
  ++run_;
  ranges_.reset();
}

void StateTransfer::Start() {
  const SlotSet confirmed_before = ranges_.has_value() ? ranges_->confirmed() : SlotSet();
  Stop();
  if (done()) return;
  SlotSet due;
  const ConfigurationId last = MUTATE(kEarlierChangeNotTakenOver, members_->generations->taken_over,
                                      members_->configuration.id.Previous());
  for (const SlotGroup& group : members_->configuration.AllGroups()) {
    if (group.since > last && group.Has(core_->seam.self)) due = due | group.slots;
  }
  if (done_in_.Next() < members_->configuration.id && PLANTED_BUG(kRangesKeptOverChange))
    due = due - confirmed_before;
  DECISION(kWholeNode,
           "starts the state transfer of configuration {} for slots {}, changed since {}; it last "
           "finished that of {}",
           members_->configuration.id, due, last, members_->generations->taken_over);
  if (due.empty()) return Finish();
  MarkManyRows(core_, &objects_->rows, [this, due, run = run_] {
    if (run != run_) return;
    Handler* const handler = this;
    ranges_.emplace(core_, members_, copies_, ConfirmationRule::kNewMembers, due, handler);
  });
}

bool StateTransfer::NeedsWork(const EntryStore::Summary& record) const {
  return record.voted || record.recovering ||
         (record.elements != Value::Elements::kNone &&
          core_->seam.engine->Applied(record.object) != record.chosen);
}

bool StateTransfer::Confirm(const std::string& name) {
  MarkChosen(name);
  const auto record = core_->seam.store->SummaryOf(name);
  return record.has_value() && !NeedsWork(*record);
}

// The read may be batched with a write of this replica. That is just as good: the earlier members
// never learn of the write's entry, so they have promised nothing after it.
void StateTransfer::Resolve(const std::string& name) {
  if (!core_->seam.store->HasRoom()) return ResolveLater(name);
  Object* const object = objects_->Get(name);
  if (object == nullptr) return;
  auto op = std::make_unique<Op>();
  op->takes_over = true;
  op->done = InThisRun([this, name](const Result& result) {
    const bool has_read = result.outcome == Outcome::kOk;
    DECISION(name, "{} the object in its state transfer", has_read ? "has read" : "will retry");
    if (!has_read) return ResolveLater(name);
    MarkChosen(name);
    ranges_->OnResolved(name);
  });
  requests_->queue.Add(*object, std::move(op));
}

void StateTransfer::ResolveLater(const std::string& name) {
  core_->seam.executor->After(core_->options.resend_after,
                              InThisRun([this, name] { Resolve(name); }));
}

// Records in the store that the object's accepted value is chosen, if this replica has learned
// that.
void StateTransfer::MarkChosen(const std::string& name) {
  Object* const object = objects_->Find(name);
  if (object != nullptr && object->log().needs_mark()) objects_->writer.MarkChosen(*object);
  StoreHandle handle;
  objects_->rows.Mark(objects_->rows.Find(name, &handle));
}

void StateTransfer::OnConfirmed() {
  DECISION(kWholeNode, "has transferred {} objects, of which it had to fetch {}", objects_taken(),
           objects_fetched());
  if (PLANTED_BUG(kRangeConfirmedUnsynced)) return Finish();
  core_->seam.store->Barrier(core_->IfDurable(InThisRun([this] { Finish(); })));
}

void StateTransfer::Finish() {
  auto write_down = InThisRun([this] {
    DECISION(kWholeNode, "records the end of the state transfer of configuration {}",
             members_->configuration.id);
    members_->generations.EndStateTransfer(members_->configuration.id);
    members_->generations.Write(InThisRun([this] {
      SOMETIMES(kTakenOver);
      done_in_ = members_->configuration.id;
      ended_();
    }));
  });
  if (PLANTED_BUG(kTakeoverNotFlushed)) return write_down();
  core_->seam.engine->Flush(core_->IfDurable(std::move(write_down)));
}

}  // namespace paxosstore
