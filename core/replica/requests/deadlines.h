// Finds the requests that have timed out. It checks all objects with requests several times per
// time-out, instead of using a timer for each request.
//
// The timeout of a request is extended while long work on its object makes progress, while this
// replica keeps winning the object's entries, and under overload (load_limit.h). No request waits
// for more than kTimeoutsMax timeouts.
//
// A proposal that has timed out stays in memory until its entry is decided. If a group of replicas
// has no quorum for long, such proposals would fill the memory, so the group's writes are refused
// when there are many.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_DEADLINES_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_DEADLINES_H_

#include <cstdint>
#include <map>
#include <vector>

#include "core/replica/requests/load_limit.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class Deadlines {
 public:
  Deadlines(ShardCore* core, RequestQueue* queue, LoadLimit* load)
      : core_(core), queue_(queue), load_(load) {}

  // Adds the object to the list that is checked for timeouts if it has requests in progress, and
  // removes it otherwise. Call this when the object has new requests, or when some have ended.
  void Update(Object& object);
  ObjectList<ActiveTag>& active() { return active_; }
  const ObjectList<ActiveTag>& active() const { return active_; }
  bool empty() const { return active_.empty(); }
  // Returns whether new writes to the replica group `group` must be refused, because its proposals
  // that have timed out but are still undecided use too much memory.
  bool Hangs(const Group& group) const;

  // Checks that a timer runs while any object has requests.
  void CheckInvariants() const;

 private:
  void Arm();
  void Poll();
  void Expire(Object& object);

  ShardCore* core_;
  RequestQueue* queue_;
  LoadLimit* load_;
  ObjectList<ActiveTag> active_;
  // Maps the nodes of a replica group to the estimated memory, in bytes, of the group's proposals
  // that have timed out but are still undecided, as of the last periodic check.
  std::map<std::vector<NodeId>, uint64_t> timed_out_;
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_DEADLINES_H_
