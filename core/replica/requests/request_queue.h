// Queues each request until its object is ready for it. Also buffers results until the current task
// of the event loop (a turn) ends, so that no callback finds an object in the middle of an update.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUEST_QUEUE_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUEST_QUEUE_H_

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/slices.h"
#include "core/replica/context/shard_clock.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class RequestQueue {
 public:
  RequestQueue(ShardCore* core, const ShardClock* clock) : core_(core), clock_(clock) {}

  // Takes a client's request, and draws the seeds of its commands. `request` gets the buffers of a
  // finished one in exchange (MoveAndRecycle).
  OpPtr NewOp(Request& request, ResultFn& done);
  // Queues a request. The requests of one turn of the event loop are processed together at its end,
  // so requests that arrive together are batched.
  void Add(Object& object, OpPtr op);
  // Counts a request that arrived at `now`, and sets its deadline. The caller queues it, and must
  // pass it to Finish or Refuse in the end.
  void Open(Op& op, Instant now) {
    op.deadline = now + core_->options.request_timeout;
    ++size_;
  }
  // Returns the time at which `op` times out even if its object makes progress.
  Instant LastDeadline(const Op& op) const {
    return op.deadline + core_->options.request_timeout * (kTimeoutsMax - 1);
  }
  // Records the cost of serving an object's requests.
  void AddCost(Duration cost) { cost_ = cost_ + cost; }
  // Returns whether requests have cost so much that other events have to run first. The caller then
  // reschedules its object. Costs add up over all events until the rescheduled objects are served.
  bool MustYield() const { return FillsTask(cost_); }
  // Schedules the object's queued requests to be processed in a later task of the executor.
  void Reschedule(Object& object);
  // Puts requests back at the front of the object's queue, in their order, for example because
  // their proposal lost to another value. A request whose client has already received
  // Outcome::kUnknown (a timeout) is dropped instead of retried.
  void PutBack(Object& object, std::vector<OpPtr> ops);

  // Ends the request `op`. Its client gets `result` at the end of the current executor task, unless
  // it was answered already.
  void Finish(OpPtr op, Result result);
  void Refuse(OpPtr op, Outcome outcome, std::string reason);
  // Posts a task that calls `done` with Outcome::kRefused and `reason`. For requests that were
  // never queued. Also works after the shard has failed.
  void RefuseLater(ResultFn done, std::string reason);
  // Gives the client of `op` its result without ending `op`: after a timeout, for example, its
  // proposal may still be chosen.
  // REQUIRES: `op` was not answered yet. If it is in an undecided proposal, the outcome is
  // kUnknown.
  void Answer(Op& op, Result&& result);
  void Answer(ResultFn&& done, Result&& result) {
    finished_.emplace_back(std::move(done), std::move(result));
  }
  // Runs the callbacks of all buffered results. Call this at the end of each task of the event loop
  // (Turn), when no object is in the middle of an update.
  void HandOutResults();

  // Returns the cluster's time in Unix microseconds (the local time if that is unknown), with which
  // clients date new requests for deduplication (RequestId::token). Returns 0 while the store's
  // data format is too old for such tokens.
  uint64_t Token() const;

  uint64_t size() const { return size_; }
  bool HasScheduled() const { return !dirty_.empty(); }
  // Cancels the scheduled processing of all objects' queues. For use when the shard stops.
  void ForgetAll() { dirty_.clear(); }

  // Checks that all results were delivered, and that a task is posted while objects are scheduled.
  void CheckInvariants() const;

 private:
  void PostAdvance();
  void AdvanceDirty();
  void AnswerDelegated(Op& op, Result& result);

  using Finished = std::pair<ResultFn, Result>;
  ShardCore* core_;
  const ShardClock* clock_;
  uint64_t size_ = 0;
  Duration cost_;
  std::vector<Object*> dirty_;
  bool posted_ = false;
  std::vector<Finished> finished_;
  std::vector<OpPtr> spare_;  // Finished requests, which are kept for their memory.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUEST_QUEUE_H_
