// The interface through which a node's clients use one shard. The local replica (Shard) serves a
// request if the node holds the object; otherwise a Forwarder forwards the request.
#ifndef PAXOSSTORE_CORE_MESSAGES_SHARD_SERVICE_H_
#define PAXOSSTORE_CORE_MESSAGES_SHARD_SERVICE_H_

#include <cstdint>
#include <string>

#include "core/messages/object_page.h"
#include "core/messages/request.h"

namespace paxosstore {

class ShardService {
 public:
  virtual ~ShardService() = default;
  // Executes `request` and passes its result to `done`, never inside this call. Afterwards
  // `request` may hold the buffers of an earlier request, which the caller can reuse
  // (MoveAndRecycle). REQUIRES: request.object belongs to this shard.
  virtual void Submit(Request&& request, ResultFn&& done) = 0;
  // Cancels the blocked request (such as BLPOP) whose Request::waiter id is `waiter`. It ends with
  // an error if `with_error` is true, and otherwise as if it had timed out. Returns false if no
  // such request is waiting.
  virtual bool StopWaiting(const std::string& object, uint64_t waiter, bool with_error) = 0;
  // Passes to `done` a page with the names of about `limit` objects that may have keys, starting at
  // the cursor `from` (core/replica/requests/object_listing.h).
  virtual void ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_SHARD_SERVICE_H_
