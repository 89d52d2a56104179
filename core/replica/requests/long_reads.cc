#include "core/replica/requests/long_reads.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/requests/evaluator.h"
#include "core/replica/requests/sliced_evaluation.h"

namespace paxosstore {

struct LongReads::Read {
  Read(const ShardCore* core, const ShardClock& clock, const Object& object, OpPtr its_op)
      : op(std::move(its_op)), name(object.name), evaluation(core, clock, object, *op) {}

  OpPtr op;
  const std::string name;
  SlicedEvaluation evaluation;
  bool begun = false;
  bool overtaken = false;  // A later read of the same connection has been evaluated.
};

LongReads::LongReads(ShardCore* core, const ShardClock* clock, Objects* objects,
                     RequestQueue* queue)
    : core_(core), clock_(clock), objects_(objects), queue_(queue) {}
LongReads::~LongReads() = default;

void LongReads::Start(const Object& object, OpPtr op) {
  SOMETIMES(kReadInPieces);
  reads_.push_back(std::make_shared<Read>(core_, *clock_, object, std::move(op)));
  slices_.Add([this, read = std::weak_ptr(reads_.back())] {
    return !read.expired() && RunSlice(read.lock());
  });
}

void LongReads::OnLaterRead(const Request& later) {
  if (later.connection == 0) return;
  for (const auto& read : reads_)
    read->overtaken |=
        read->op->request.connection == later.connection && read->name == later.object;
}

void LongReads::RefuseAll(const std::string& reason) {
  for (const auto& read : std::exchange(reads_, {})) {
    SOMETIMES(kLongReadGivenUp);
    queue_->Refuse(std::move(read->op), Outcome::kRefused, reason);
  }
}

LongReads::State LongReads::StateOf(uint64_t forward_id) const {
  const auto found = std::ranges::find(reads_, forward_id, [](const std::shared_ptr<Read>& read) {
    return read->op->request.forward_id;
  });
  if (forward_id == 0 || found == reads_.end()) return State::kUnknown;
  return (*found)->begun ? State::kBegun : State::kWaits;
}

bool LongReads::RunSlice(const std::shared_ptr<Read>& read) {
  const bool is_late =
      !std::exchange(read->begun, true) && queue_->LastDeadline(*read->op) <= core_->Now();
  if (!is_late && CROSSES(kReadElements, read->evaluation.RunSlice())) return true;
  reads_.erase(std::ranges::find(reads_, read));
  if (is_late) {
    queue_->Refuse(std::move(read->op), Outcome::kRefused, "timed out behind other large reads");
  } else {
    Finish(*read);
  }
  return false;
}

void LongReads::Finish(Read& read) {
  const EntryId version = read.evaluation.version();
  if (read.evaluation.gave_up())
    return queue_->Finish(std::move(read.op), Evaluator::TooMuchMade());
  if (read.evaluation.has_only_read()) {
    Result result{Outcome::kOk, read.evaluation.TakeReplies(*read.op), version, {}};
    return queue_->Finish(std::move(read.op), std::move(result));
  }
  // An element was damaged, or a key has expired. The ordinary read path handles both cases. But
  // the read must not see the effects of requests that arrived after it, nor a later time than
  // the reads behind it in its pipeline.
  Object* const object = objects_->Get(read.name);
  if (read.overtaken || object == nullptr || object->log().chosen() != version ||
      object->HasQueued() || object->HasBatch() || !object->requests.reading.empty()) {
    return queue_->Finish(std::move(read.op), Evaluator::Overtaken());
  }
  read.op->pieces = Op::Pieces::kOne;
  read.op->first_read_at = version;
  std::vector<OpPtr> again;
  again.push_back(std::move(read.op));
  queue_->PutBack(*object, std::move(again));
  queue_->Reschedule(*object);
}

}  // namespace paxosstore
