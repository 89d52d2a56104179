// Finds the requests that have timed out. It checks all objects with requests several times per
// time-out, instead of using a timer for each request.
//
// A proposal that has timed out stays until its entry is decided. If a group hangs for long, they
// would fill the memory, so its writes are refused when there are many.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_DEADLINES_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_DEADLINES_H_

#include <cstdint>
#include <map>
#include <vector>

#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class Deadlines {
 public:
  Deadlines(ShardCore* core, RequestQueue* queue) : core_(core), queue_(queue) {}

  // The object has new requests, or some have ended.
  void Update(Object& object);
  ObjectList<ActiveTag>& active() { return active_; }
  bool Hangs(const Group& group) const;

 private:
  void Arm();
  void Look();
  void Expire(Object& object);

  ShardCore* core_;
  RequestQueue* queue_;
  ObjectList<ActiveTag> active_;
  std::map<std::vector<NodeId>, uint64_t>
      timed_out_;  // bytes of proposals by group, at the last look
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_DEADLINES_H_
