// The requests of clients to a shard, from arrival to answer.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUESTS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUESTS_H_

#include "core/replica/elements/copier.h"
#include "core/replica/objects.h"
#include "core/replica/requests/change_watch.h"
#include "core/replica/requests/deadlines.h"
#include "core/replica/requests/evaluator.h"
#include "core/replica/requests/expiry.h"
#include "core/replica/requests/held_answers.h"
#include "core/replica/requests/long_reads.h"
#include "core/replica/requests/object_listing.h"
#include "core/replica/requests/reader.h"
#include "core/replica/requests/request_queue.h"
#include "core/replica/requests/waiting.h"
#include "core/replica/requests/writer.h"

namespace paxosstore {

inline constexpr char kGivenAway[] = "the key is on its way to other nodes";

class Requests {
 public:
  Requests(ShardCore* core, Members* members, Objects* objects, Copier* copier);

  // As Shard::Submit. Refuses requests that this node cannot take now.
  void Submit(Request request, ResultFn done);
  // The same, but never waits for elements.
  void Queue(Request request, ResultFn done);
  // Whether an earlier attempt of this query is a long read here. Once that has begun, `from` is
  // told to wait.
  bool IsReading(NodeId from, const ForwardQuery& query);
  // As Shard::ListObjects. REQUIRES: the shard has one group.
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done);
  // Does everything that the object is ready for. REQUIRES: this replica votes on it.
  void Advance(Object& object);
  // The object has a newer chosen entry.
  void OnChosen(Object& object);
  // The shard stops. Requests that were proposed may take effect; all others certainly do not.
  void RefuseAll(const char* why);
  // The members have changed: the same for the objects that this replica does not hold any more.
  void Regroup();
  // As Shard::DismissWaiters.
  bool Vacate(const SlotSet& slots);
  // True if no request is in progress.
  bool idle() {
    return deadlines.active().empty() && !queue.LooksAgain() && long_reads_.empty() &&
           answers.empty();
  }

  RequestQueue queue;
  Deadlines deadlines;
  Expiry expiry;
  ObjectListing listing;
  Waiting waiting;
  ChangeWatch changes;
  Fairness fairness;
  HeldAnswers answers;

 private:
  void Refuse(Object& object, const char* why);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Evaluator evaluator_;
  LongReads long_reads_;
  Reader reader_;
  Writer writer_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUESTS_H_
