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
  // What is known about another replica that is late in removing the keys for which it is
  // preferred.
  struct Progress {
    // The object with that replica's oldest overdue key at the last check, if there was one.
    std::optional<std::string> oldest;
    // That replica has recently removed such a key, so its keys are left to it until this time.
    Instant awaited_until;
  };

  void RemoveExpired();
  // Records which replicas have removed their oldest overdue key since the last check.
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
