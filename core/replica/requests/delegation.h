// Gives a contended object one proposer. A replica whose writes have lost two entries in a row
// delegates them: it forwards them to the object's owner, which has proposed the newest entry. It
// goes on doing so for as long as other replicas write at the same time.
//
// Requests are delegated in rounds, one round at a time (delegated_requests.h). They stay in the
// object's queue meanwhile, where each new entry either answers them or advances their
// RequestId::since. If the owner refuses them or stops showing progress, this replica proposes them
// itself under the same ids. So the owner has no lease, and no request takes effect twice.
//
// A replica that is copying the elements of a large object cannot evaluate requests. It delegates
// them in the same way, reads included, and the donor of the copy takes the owner's place.
//
// A delegated request is never passed on, so there are no cycles. A replica that delegates refuses
// such a request, and its sender turns to the new owner.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_DELEGATION_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_DELEGATION_H_

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "core/replica/objects/objects.h"
#include "core/replica/requests/delegated_requests.h"
#include "core/replica/requests/evaluator.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class Delegation {
 public:
  Delegation(ShardCore* core, Members* members, Objects* objects, RequestQueue* queue,
             Evaluator* evaluator)
      : core_(core),
        members_(members),
        objects_(objects),
        queue_(queue),
        evaluator_(evaluator),
        requests_(core, queue) {}

  // Returns whether the oldest write in the object's queue should go to the owner.
  bool IsDue(const Object& object) const;
  // Sends a round of the object's queued requests to its owner. REQUIRES: IsDue(object), and the
  // object has no read, proposal or round in progress.
  void Start(Object& object);
  // Sends a round of the object's queued requests to another replica if the copy of its elements
  // takes long. Returns whether it has. REQUIRES: the object awaits a copy, and has no read or
  // proposal in progress.
  bool StartDuringCopy(Object& object);
  // Returns whether the object's queue waits for answers from the owner.
  bool IsOpen(const Object& object) const {
    return !rounds_.empty() && rounds_.contains(object.name);
  }
  // Refuses the queued requests that other replicas have delegated to this one.
  void RefuseDelegated(Object& object);
  // Call this when a contended object has a newer chosen entry. Returns true if the owner takes
  // care of the queued writes, so that this replica need not claim an entry for them.
  bool OnChosen(Object& object);
  // Call this when a chosen entry has cancelled the merged request at the front of the object's
  // queue. Replaces it with its parts, which this replica then proposes itself.
  void OnCancelled(Object& object);
  // Stops waiting for the owner's answers about the object, if any are open.
  void Close(const std::string& name);

  // Checks that each round awaits an answer, and has a timer.
  void CheckInvariants() const;

 private:
  // A request that was sent to the owner.
  struct Call {
    uint64_t number = 0;  // OwnerLink::Delegate has returned this number.
    // True if an earlier call for the same request may take effect.
    bool was_in_doubt = false;
  };
  struct Round {
    NodeId owner;
    std::map<uint64_t, Call> calls;  // The unanswered calls, by Op::call.
    Instant begun, progress_at;
    // The round ends after this long without progress.
    Duration timeout;
    // The round also ends at this time, because its messages may be lost.
    Instant resend_at;
    // The newest entry that was known when the round began, and the entries of its answers.
    EntryId known;
    std::set<EntryId> versions;
    TimerId timer;
  };

  bool IsPossible(const Object& object) const;
  bool StartRound(Object& object, NodeId owner, const Contention::Delegating& state);
  void Send(const Object& object, Round& round, Op& op);
  void OnResult(const std::string& name, uint64_t key, Result result);
  void AnswerFromWindow(Object& object, Round& round);
  void Complete(Object& object, const Round& round);
  void OnTimer(const std::string& name);
  void Prolong(Contention::Delegating& state, Duration took) const;

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  RequestQueue* queue_;
  Evaluator* evaluator_;
  DelegatedRequests requests_;
  std::map<std::string, Round> rounds_;  // The open round of each object.
  uint64_t last_call_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_DELEGATION_H_
