// Limits how many objects of a shard repeat their messages at a time. Without a limit, a slow node
// with many open proposals would do little else than send and read repetitions.
//
// A fixed number of objects may resend in each resend timeout, and the others wait in a queue. Once
// a peer has answered a probe that followed the last resends, it has read them. Half of the queue
// may then resend at once, so that work resumes quickly after an outage.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_RESEND_BUDGET_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_RESEND_BUDGET_H_

#include <cstddef>
#include <functional>
#include <utility>

#include "core/replica/context/peer_health.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class ResendBudget {
 public:
  ResendBudget(ShardCore* core, PeerHealth* health, std::function<void(Object&)> resend)
      : core_(core), health_(health), resend_(std::move(resend)) {}

  // Calls `resend` with the object, now or when the budget allows it. Unlink<ResendTag> cancels
  // that.
  void Resend(Object& object);

 private:
  bool HasPeriodEnded(const Group& group) const;
  void BeginPeriod();
  void Arm();
  void ResendQueued();

  ShardCore* core_;
  PeerHealth* health_;
  const std::function<void(Object&)> resend_;
  ObjectList<ResendTag> queue_;
  // The number of objects that have resent since `period_began_`.
  size_t spent_ = 0;
  Instant period_began_;
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_RESEND_BUDGET_H_
