// Chooses the queued requests that go to an object's owner in one round (delegation.h).
//
// The requests of a round may take effect in any order, so a connection has at most one of them.
// Writes without an id are merged into one request, which gets an id here. A whole pipeline thus
// needs one round trip, and all its writes need one slot in the object's window of recent requests.
// Reads stay in the queue, except for short ones that follow a merged write of their connection.
// While the object awaits a copy of its elements, all reads are delegated too.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_DELEGATED_REQUESTS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_DELEGATED_REQUESTS_H_

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class DelegatedRequests {
 public:
  DelegatedRequests(ShardCore* core, RequestQueue* queue) : core_(core), queue_(queue) {}

  // Returns whether the oldest write in the object's queue can be delegated, and its connection
  // would not need many rounds.
  static bool Suit(const Object& object);
  // Records that a delegation of `op` has failed. After several failures, or one that `is_final`,
  // the request is no longer delegated.
  static void CountFailure(Op& op, bool is_final);

  // Returns the requests of the next round, which stay in the object's queue. A merged request
  // takes the place of its first part. `known` is an entry that is chosen.
  std::vector<Op*> Select(Object& object, EntryId known);
  // Undoes the delegation of the request at `index` in the object's queue. A merged request is
  // replaced by its parts. REQUIRES: no attempt of the request has taken effect, or ever will.
  void Restore(Object& object, size_t index);

 private:
  OpPtr Wrap(OpPtr first);
  void AssignIds(const Object& object, const std::vector<Op*>& ops, EntryId known);

  ShardCore* core_;
  RequestQueue* queue_;
  // Merged requests have consecutive client ids from this random number on, which is drawn on first
  // use. They share one series of sequence numbers.
  uint64_t first_client_ = 0;
  uint64_t last_sequence_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_DELEGATED_REQUESTS_H_
