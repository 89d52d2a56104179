// Serves consistent writes. Evaluates the waiting commands of an object on its newest chosen state
// and proposes the result as the next entry. If another value is chosen there, the commands are
// evaluated again. This is an optimistic transaction on one object.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_WRITER_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_WRITER_H_

#include <vector>

#include "core/replica/requests/delegation.h"
#include "core/replica/requests/fairness.h"
#include "core/replica/requests/reader.h"

namespace paxosstore {

// Returns the summary of the expiry times of `keys` that a value carries.
Value::Expiry ExpiryOf(const model::StoredKeys& keys);

class Writer {
 public:
  Writer(ShardCore* core, const ShardClock* clock, Objects* objects, Copier* copier,
         RequestQueue* queue, Evaluator* evaluator, Reader* reader, LongWrites* long_writes,
         const Fairness* fairness, Delegation* delegation)
      : core_(core),
        clock_(clock),
        objects_(objects),
        copier_(copier),
        queue_(queue),
        evaluator_(evaluator),
        reader_(reader),
        long_writes_(long_writes),
        fairness_(fairness),
        delegation_(delegation) {}

  // Takes the oldest requests from the object's queue, and starts them as one quorum read or, if
  // any of them writes, as one proposal. Leaves them queued if this replica may not propose now.
  // REQUIRES: the queue is not empty, and the object has no read or proposal in progress.
  void StartNext(Object& object);
  // Resolves the object's batch (the requests that this replica has proposed as one log entry)
  // after a value was chosen at that entry or a later one. If the batch's value was chosen, answers
  // the requests and returns true. Otherwise requeues them, or ends them with Outcome::kUnknown if
  // it cannot tell.
  // REQUIRES: `object.requests.batch` is set.
  bool Settle(Object& object);

 private:
  void TryBatch(Object& object, std::vector<OpPtr> ops);
  void RetryInSlices(Object& object, std::vector<OpPtr> ops);
  bool AddToBatch(Object& object, Batch& batch, OpPtr op);
  void Propose(Object& object, Batch batch);
  ValuePtr MakeValue(Object& object);
  bool TooLarge(const Object& object, const Batch& batch, const Value& value) const;
  void RefuseTooLarge(Object& object, Batch batch);
  void Refuse(Object& object, Batch batch, Result refusal);
  void ProposeCancellation(Object& object, Batch batch);
  bool Won(Object& object, const Batch& batch);

  ShardCore* core_;
  const ShardClock* clock_;
  Objects* objects_;
  Copier* copier_;
  RequestQueue* queue_;
  Evaluator* evaluator_;
  Reader* reader_;
  LongWrites* long_writes_;
  const Fairness* fairness_;
  Delegation* delegation_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_WRITER_H_
