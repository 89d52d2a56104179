// Handles the client requests to a shard, from arrival to answer.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUESTS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUESTS_H_

#include <functional>

#include "core/replica/elements/copier.h"
#include "core/replica/objects/objects.h"
#include "core/replica/requests/change_watch.h"
#include "core/replica/requests/deadlines.h"
#include "core/replica/requests/delegation.h"
#include "core/replica/requests/evaluator.h"
#include "core/replica/requests/expiry.h"
#include "core/replica/requests/held_answers.h"
#include "core/replica/requests/load_limit.h"
#include "core/replica/requests/long_reads.h"
#include "core/replica/requests/object_listing.h"
#include "core/replica/requests/reader.h"
#include "core/replica/requests/request_queue.h"
#include "core/replica/requests/waiting.h"
#include "core/replica/requests/writer.h"

namespace paxosstore {

inline constexpr char kGivenAway[] = "the key is on its way to other nodes";

class Requests final : public RequestScheduler, public ObjectListener {
 public:
  // Creates the shard's request handler. It calls `recover` with an object that has waiting
  // requests but cannot be served until this replica has recovered the votes on it that it may have
  // forgotten.
  Requests(ShardCore* core, Members* members, Objects* objects, Copier* copier,
           std::function<void(Object&)> recover);

  // Executes a client request and passes its result to `done`, never inside this call. A blocking
  // command (BLPOP) may wait for data. The request is refused if this replica does not hold the
  // object, is overloaded, lacks disk space or a quorum for writes, or has too old a data format.
  void Submit(Request&& request, ResultFn&& done);
  // Executes a request like Submit, except that a blocking command (BLPOP) does not wait for data:
  // if there is none, it gets an empty reply.
  void Queue(Request&& request, ResultFn&& done);
  // Returns whether this replica already has an earlier attempt of the forwarded `query` as a long
  // read (one that is evaluated in steps), so that the query must not be executed again. If that
  // read has begun, also notifies `from` that it should keep waiting.
  bool IsReading(NodeId from, const ForwardQuery& query);
  // Lists about `limit` objects that may have keys, starting at the cursor `from`, and passes the
  // page to `done`. The page merges the lists of a quorum of replicas.
  // REQUIRES: all members of the shard hold all of its objects (it has one group).
  void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done);
  // Call this when the object has a newer chosen entry. Answers or requeues the writes that this
  // replica had proposed, and wakes the requests that wait for a change of the object.
  void OnChosen(Object& object) override;
  void OnActivity(Object& object) override;
  // Extends the deadlines of the object's requests, also at the nodes that have forwarded them.
  void OnProgress(Object& object) override;
  void Advance(Object& object) override;
  void Reschedule(Object& object) override { queue.Reschedule(object); }
  void RescheduleAll() override;
  void WakeWaiters(std::string_view object, EntryId version) override;
  bool HasWaiters(std::string_view object) const override { return IsAwaited(object); }

  // Gives `object` the requests of the row that it has replaced. `started` belongs to the attempt
  // or the read that the object has resumed, if any, and `queued` arrived after it.
  // `proposed` is the value that the row has proposed for `started`, if these are writes.
  void TakeOver(Object& object, Batch started, const Value* proposed, std::vector<OpPtr> queued);
  // Returns whether an earlier request of the same connection for the same object is unanswered.
  bool HasEarlier(const Request& request) const;
  // Ends all requests because the shard stops. Requests that were proposed may still take effect;
  // all others certainly do not.
  void RefuseAll(const char* why);
  // Call this when the shard's members have changed. Ends the requests for objects that this
  // replica no longer holds: proposed writes with Outcome::kUnknown, and all others with
  // Outcome::kRefused.
  void Regroup();
  // Refuses the blocked requests (BLPOP) for objects in `slots`. Returns true if all client
  // requests for these slots have been answered, so that the replica can give the slots away.
  bool Vacate(const SlotSet& slots);
  // True if no request is in progress.
  bool idle() {
    return deadlines.active().empty() && !queue.HasScheduled() && long_reads_.empty() &&
           dumps_.idle() && answers.empty() &&
           (core_->row_path == nullptr || core_->row_path->idle());
  }

  // Checks that the count of open requests is nonzero only if some component holds a request, and
  // that queued requests wait only for a reason. Also checks the invariants of the components.
  void CheckInvariants() const;

  RequestQueue queue;
  Deadlines deadlines;
  Expiry expiry;
  HashConverter converter;
  ObjectListing listing;
  Waiting waiting;
  ChangeWatch changes;
  Fairness fairness;
  HeldAnswers answers;

 private:
  void Serve(Object& object);
  bool IsAwaited(std::string_view object) const {
    return waiting.WaitsFor(object) || changes.IsWatched(object);
  }
  void ReportChanges(std::string_view object, EntryId version, const Value* value);
  void Refuse(Object& object, const char* why);

  ShardCore* core_;
  Members* members_;
  LoadLimit load_{core_, members_, &queue};
  Objects* objects_;
  const std::function<void(Object&)> recover_;
  Evaluator evaluator_;
  Delegation delegation_;
  LongReads long_reads_;
  LongWrites long_writes_;
  OpenDumps dumps_;
  Reader reader_;
  Writer writer_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_REQUESTS_H_
