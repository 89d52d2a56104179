// Evaluates writes that would hold the thread for too long in slices (sliced_evaluation.h).
//
// Such a write stays at the front of its object's queue, so later requests for the object wait for
// it. After the last slice it takes the ordinary path, on which Evaluator::Run uses the finished
// result. If another entry is chosen first, the write is evaluated again.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_WRITES_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_WRITES_H_

#include <list>
#include <memory>
#include <string>

#include "core/replica/requests/fairness.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class LongWrites {
 public:
  LongWrites(ShardCore* core, const ShardClock* clock, Objects* objects, RequestQueue* queue,
             Fairness* fairness)
      : core_(core), clock_(clock), objects_(objects), queue_(queue), fairness_(fairness) {}

  // Starts to evaluate the object's first queued request. `confirmed` means that a quorum has
  // confirmed the local version for it, so that it can be answered at once if it changes nothing.
  // REQUIRES: as for SlicedEvaluation, and the request's watched keys are unchanged.
  void Start(Object& object, bool confirmed);

 private:
  struct Write {
    std::string object;
    // The request owns its evaluation, which therefore expires when the request ends.
    std::weak_ptr<SlicedEvaluation> evaluation;
    Instant begun;
    bool confirmed;
  };

  void ShowProgress(const Write& write);
  bool RunSlice(const Write& write);

  ShardCore* core_;
  const ShardClock* clock_;
  Objects* objects_;
  RequestQueue* queue_;
  Fairness* fairness_;
  SliceQueue slices_ = core_->NewSliceQueue();
  // The writes that have not ended, including those that still wait for their turn.
  std::list<Write> open_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_LONG_WRITES_H_
