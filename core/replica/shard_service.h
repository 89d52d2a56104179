// What a node's clients may ask of one shard. The node's replica does it (Shard), or, if the node
// holds none of the objects, passes it on (Forwarder).
#ifndef PAXOSSTORE_CORE_REPLICA_SHARD_SERVICE_H_
#define PAXOSSTORE_CORE_REPLICA_SHARD_SERVICE_H_

#include <cstdint>
#include <string>

#include "core/replica/object_page.h"
#include "core/replica/request.h"

namespace paxosstore {

class ShardService {
 public:
  virtual ~ShardService() = default;
  // REQUIRES: request.object belongs to this shard.
  virtual void Submit(Request request, ResultFn done) = 0;
  // Ends the request with this number (Request::waiter), if it still waits: as after its time, or
  // with an error. False if it does not wait.
  virtual bool StopWaiting(const std::string& object, uint64_t waiter, bool with_error) = 0;
  // The next objects that may have keys, about `limit` of them (requests/object_listing.h).
  virtual void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_SHARD_SERVICE_H_
