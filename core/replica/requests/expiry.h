// Removes expired keys, whether or not a client accesses them. The object's preferred replica (the
// one that has priority when proposers compete) removes them with an ordinary log entry. If it has
// not done so three seconds after the expiry, the other replicas do, unless the preferred replica
// is working through a backlog. Competing for each key would only make that slower.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_EXPIRY_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_EXPIRY_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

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
  // Each expired key is assigned to one replica for removal. This struct tracks whether another
  // replica is still working through its overdue keys, which expired at least three seconds ago.
  struct Progress {
    // The name of the object that held the longest-expired overdue key of the tracked replica at
    // the last periodic check; nullopt if there was none.
    std::optional<std::string> oldest;
    // Until this time, the local replica does not remove the tracked replica's expired keys,
    // because that replica has recently removed one itself.
    Instant awaited_until;
  };

  void RemoveExpired();
  // Gives each other replica more time to remove its expired keys, if it has removed the oldest one
  // since the last periodic check. `now_s` is the Unix time in seconds.
  void UpdateProgress(uint32_t now_s);
  // Returns whether this replica should remove the keys of `object`, the first of which expired
  // `age_s` seconds ago. It also sets Progress::oldest, so call it in the order of expiry.
  bool ShouldRemove(std::string_view object, uint32_t age_s);
  void Inspect(Object& object, bool ours, uint32_t now_s);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  RequestQueue* queue_;
  std::map<NodeId, Progress> progress_;
  bool stopped_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_EXPIRY_H_
