#include "core/replica/requests/reader.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "absl/container/btree_set.h"
#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/model/object_dump.h"

namespace paxosstore {
namespace {

// After this many bytes of replies, the reader yields to the requests for other objects.
constexpr auto kToldAtOnce = THRESHOLD(kRepliedBytes, size_t{256} << 10);

// Returns whether the request names an expired key. If so, that key is removed from the decoded
// state.
bool NamesExpiredKey(Object& object, const Request& request) {
  const model::StoredKeys keys = model::CountKeys(object.decoded.state);
  if (keys.expiring == 0 || keys.first_expiry_ms > object.decoded.state.expired_upto_ms())
    return false;
  // Each key is checked only once, because a check reads the key's value, and MGET may name a key
  // any number of times.
  absl::btree_set<std::string_view> named;
  for (const model::Command& command : request.commands) {
    for (const std::string_view key : command.Keys()) named.insert(key);
  }
  return std::ranges::any_of(named, [&](std::string_view key) {
    return Evaluate(model::LookAt(std::string(key)), object.decoded.state, object.decoded.elements,
                    object.name)
        .changed;
  });
}

void TurnIntoWrite(Op& op) {
  op.writes = true;
  // A read is safe to repeat, so its request id is dropped. A write with an id always gets a
  // log entry, even if another replica deletes the expired key first. That needless entry would
  // abort the transactions that watch the key.
  Request& request = op.request;
  if (std::ranges::none_of(request.commands, &model::Command::MayWrite)) {
    SOMETIMES_IF(request.id.client != ClientId(0), kReadDroppedItsId);
    request.id = {};
  }
}

}  // namespace

void Reader::Start(Object& object, std::vector<OpPtr> ops) {
  CHECK(!ops.empty());
  CHECK(object.requests.reading.empty());
  object.requests.reading = std::move(ops);
  if (object.requests.reading.size() > 1) SOMETIMES(kReadSharedRound);
  objects_->StartRead(object, /*settles=*/false);
  if (core_->seam.observer != nullptr)
    core_->seam.observer->OnReadBegun(object.name, object.protocol.read_round());
  if (std::ranges::any_of(object.requests.reading, &Op::takes_over))
    object.protocol.TakeOverWithRead();
  Check(object);
}

void Reader::Check(Object& object) {
  ProtocolStep step;
  const bool may_read = object.protocol.MayRead(step);
  objects_->Do(object, step);
  if (!may_read) return;
  std::vector<OpPtr> ops = std::exchange(object.requests.reading, {});
  if (core_->seam.observer != nullptr && !ops.empty())
    core_->seam.observer->OnReadEnded(object.name, object.log().chosen());
  if (!ops.empty()) Answer(object, std::move(ops));
  core_->scheduler->OnActivity(object);
}

// Queues confirmed reads again. They need no further quorum, because any later version is new
// enough too. A state transfer does need one, because the members may change meanwhile.
void Reader::Postpone(Object& object, std::vector<OpPtr> ops) {
  for (auto op = ops.begin(); op != ops.end() && !(*op)->takes_over; ++op) (*op)->confirmed = true;
  queue_->PutBack(object, std::move(ops));
  queue_->Reschedule(object);
}

void Reader::Resume(Object& object) {
  auto& queued = object.requests.queued;
  std::vector<OpPtr> ops;
  for (auto op = queued.begin(); op != queued.end() && std::exchange((*op)->confirmed, false); ++op)
    ops.push_back(std::move(*op));
  queued.erase(queued.begin(), queued.begin() + std::ssize(ops));
  Answer(object, std::move(ops));
  if (!core_->failed && object.HasQueued()) queue_->Reschedule(object);
}

void Reader::Answer(Object& object, std::vector<OpPtr> ops) {
  if (queue_->MustYield() && !ops.front()->takes_over) return Postpone(object, std::move(ops));
  if (!evaluator_->Decode(object)) {
    for (OpPtr& op : ops) {
      queue_->Refuse(std::move(op), Outcome::kRefused, "the store has failed");
    }
    return;
  }
  if (!copier_->Prepare(object, /*wanted=*/true)) {
    if (object.IsApplying() && !core_->failed) return Postpone(object, std::move(ops));
    SOMETIMES(kReadWaitedForElements);
    DECISION(object.name, "lets {} reads wait for the elements of entry {}", ops.size(),
             object.log().chosen());
    return queue_->PutBack(object, std::move(ops));
  }
  const int64_t stamp = object.decoded.state.stamp_ms;
  if (!EvaluateAll(object, ops)) return copier_->Replace(object, object.decoded.elements.status());
  object.decoded.state.stamp_ms = stamp;
  object.held.Forget();
  if (object.HasQueued()) queue_->Reschedule(object);
}

// Returns false if some of the object's elements could not be read. The remaining requests then
// have to wait for those elements.
bool Reader::EvaluateAll(Object& object, std::vector<OpPtr>& ops) {
  const auto put_back = [&](std::vector<OpPtr>::iterator first) {
    queue_->PutBack(object, {std::make_move_iterator(first), std::make_move_iterator(ops.end())});
  };
  size_t told = 0;
  const CostMeter meter;
  for (auto op = ops.begin(); op != ops.end(); ++op) {
    if (told > kToldAtOnce) {
      SOMETIMES(kReadsTookTurns);
      put_back(op);
      return true;
    }
    if (op != ops.begin() && FillsTask(meter.spent())) {
      Postpone(object, {std::make_move_iterator(op), std::make_move_iterator(ops.end())});
      return true;
    }
    // Another attempt of the same request may have been decided in the meantime.
    if (evaluator_->AnswerRepeated(object, *op)) continue;
    if (evaluator_->RefuseIfOvertaken(object, *op)) continue;
    if ((*op)->too_large == Op::TooLarge::kReading) {
      (*op)->too_large = Op::TooLarge::kOnNewestState;
      put_back(op);
      return true;
    }
    long_reads_->OnLaterRead((*op)->request);
    clock_->Stamp(object.decoded.state);
    std::vector<model::Reply> replies;
    bool changed = evaluator_->Run(object, **op, replies);
    if (Evaluator::TookTooLong(object)) {
      evaluator_->Reset(object);
      if (std::ranges::any_of((*op)->request.commands, model::IsDumpPage)) {
        dumps_->Serve(object, std::move(*op));
        continue;
      }
      if ((*op)->HoldsQueue()) {
        put_back(op);
        long_writes_->Start(object, /*confirmed=*/true);
        return true;
      }
      clock_->Stamp(object.decoded.state);
      // A long read runs on a snapshot, so it cannot write the removal of an expired key to the
      // log.
      changed = changed || NamesExpiredKey(object, (*op)->request);
      if (!changed) {
        DECISION(object.name, "continues {} as a long read on a snapshot", (*op)->request);
        long_reads_->Start(object, std::move(*op));
        // Account for the elements that the aborted evaluation has read.
        told += kToldAtOnce / 8;
        continue;
      }
    }
    if (object.decoded.elements.gave_up()) {
      queue_->Finish(std::move(*op), Evaluator::TooMuchMade());
      evaluator_->Reset(object);
      continue;
    }
    if (!object.decoded.elements.status().ok()) {
      if (evaluator_->RefuseIfUnreadable(object, *op)) continue;
      put_back(op);
      return false;
    }
    if (changed) {
      // The request changes the object after all: a key has expired, or the object has changed
      // since a write was found to have no effect. The request needs an entry, and later requests
      // have to wait for it.
      SOMETIMES(kReadBecameWrite);
      DECISION(object.name, "turns {} into a write: it changes the object", (*op)->request);
      TurnIntoWrite(**op);
      object.ForgetDecoded();
      put_back(op);
      return true;
    }
    for (const model::Reply& reply : replies) told += BytesOf(reply);
    queue_->Finish(std::move(*op),
                   Result{Outcome::kOk, std::move(replies), object.log().chosen(), {}});
  }
  return true;
}

}  // namespace paxosstore
