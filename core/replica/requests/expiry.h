// Removes expired keys, whether or not a client accesses them. The object's preferred replica (the
// one that has priority when proposers compete) removes them with an ordinary log entry. If it has
// not done so three seconds after the expiry, the other replicas do.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_EXPIRY_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_EXPIRY_H_

#include <cstdint>

#include "core/replica/objects/objects.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class Expiry {
 public:
  Expiry(ShardCore* core, Members* members, Objects* objects, RequestQueue* queue)
      : core_(core), members_(members), objects_(objects), queue_(queue) {}

  // Starts to check periodically for expired keys and to remove them.
  void Start();
  void Stop() { stopped_ = true; }

 private:
  void RemoveExpired();
  void Inspect(Object& object, bool ours, uint32_t now_s);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  RequestQueue* queue_;
  bool stopped_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_EXPIRY_H_
