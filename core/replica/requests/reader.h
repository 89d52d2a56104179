// Serves consistent reads. When a quorum of replicas confirms that the local copy of the object is
// current, the commands are evaluated on that copy. This takes one round trip and no disk access.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_READER_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_READER_H_

#include <vector>

#include "core/replica/elements/copier.h"
#include "core/replica/requests/evaluator.h"
#include "core/replica/requests/long_reads.h"
#include "core/replica/requests/long_writes.h"
#include "core/replica/requests/open_dumps.h"

namespace paxosstore {

class Reader {
 public:
  Reader(ShardCore* core, const ShardClock* clock, Objects* objects, Copier* copier,
         RequestQueue* queue, Evaluator* evaluator, LongReads* long_reads, LongWrites* long_writes,
         OpenDumps* dumps)
      : core_(core),
        clock_(clock),
        objects_(objects),
        copier_(copier),
        queue_(queue),
        evaluator_(evaluator),
        long_reads_(long_reads),
        long_writes_(long_writes),
        dumps_(dumps) {}

  // Starts one quorum round that confirms the local copy of the object for all the reads in `ops`.
  // REQUIRES: `ops` is not empty.
  void Start(Object& object, std::vector<OpPtr> ops);
  // Checks whether the local copy is now known to be current, and if so answers the reads.
  // REQUIRES: a read is in progress.
  void Check(Object& object);
  // Answers the reads at the front of the queue that a quorum has confirmed (Op::confirmed).
  void Resume(Object& object);

 private:
  void Answer(Object& object, std::vector<OpPtr> ops);
  void Postpone(Object& object, std::vector<OpPtr> ops);
  bool EvaluateAll(Object& object, std::vector<OpPtr>& ops);

  ShardCore* core_;
  const ShardClock* clock_;
  Objects* objects_;
  Copier* copier_;
  RequestQueue* queue_;
  Evaluator* evaluator_;
  LongReads* long_reads_;
  LongWrites* long_writes_;
  OpenDumps* dumps_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_READER_H_
