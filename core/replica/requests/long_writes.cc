#include "core/replica/requests/long_writes.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/replica/requests/sliced_evaluation.h"

namespace paxosstore {
namespace {

// A replica asks the others to pause their writes once an evaluation has run for this long.
constexpr Duration kClaimAfter = Milliseconds(2);

}  // namespace

void LongWrites::Start(Object& object, bool confirmed) {
  Op& op = *object.requests.queued.front();
  DECISION(object.name, "evaluates {} in slices on entry {}", op.request, object.log().chosen());
  op.slices = Op::Slices::kRunning;
  op.evaluation = std::make_shared<SlicedEvaluation>(core_, *clock_, object, op);
  const auto write = open_.insert(
      open_.end(), Write{object.name, op.evaluation, core_->Now(), confirmed && !IsTracked(op)});
  slices_.Add([this, write] {
    // Writes that wait for their first slice must not time out. So each slice also reports progress
    // for one other write, in round-robin order.
    if (write != open_.begin()) ShowProgress(open_.front());
    open_.splice(open_.end(), open_, open_.begin());
    if (RunSlice(*write)) return true;
    open_.erase(write);
    return false;
  });
}

void LongWrites::ShowProgress(const Write& write) {
  Object* const object = objects_->Find(write.object);
  if (write.evaluation.expired() || object == nullptr) return;
  core_->scheduler->OnProgress(*object);
  if (core_->Now() - write.begun >= kClaimAfter && !write.confirmed) fairness_->KeepTurn(*object);
}

bool LongWrites::RunSlice(const Write& write) {
  const std::shared_ptr<SlicedEvaluation> evaluation = write.evaluation.lock();
  Object* const object = objects_->Find(write.object);
  if (evaluation == nullptr || object == nullptr) return false;
  auto& queued = object->requests.queued;
  const auto place = std::ranges::find(queued, evaluation, &Op::evaluation);
  CHECK(place != queued.end());
  Op& op = **place;
  const bool is_outdated = evaluation->version() != object->log().chosen() && !write.confirmed;
  if (TRIGGER(is_outdated, kLongWriteOnOldEntry) || place != queued.begin()) {
    SOMETIMES(kLongWriteOvertaken);
    op.evaluation.reset();
  } else {
    ShowProgress(write);
    if (evaluation->RunSlice()) return true;
  }
  op.slices = Op::Slices::kNeeded;
  if (op.evaluation != nullptr && write.confirmed && evaluation->has_only_read()) {
    SOMETIMES(kLongWriteWasRead);
    Result result{Outcome::kOk, evaluation->TakeReplies(op), evaluation->version(), {}};
    queue_->Finish(std::move(*place), std::move(result));
    queued.erase(place);
  }
  queue_->Reschedule(*object);
  return false;
}

}  // namespace paxosstore
