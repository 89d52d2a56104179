// Watches values that another replica has proposed and that this one has accepted without learning
// the outcome. If such an entry is still undecided after ShardOptions::settle_after and after four
// round trips, this replica finishes it.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_PENDING_WATCH_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_PENDING_WATCH_H_

#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class Objects;
class PeerHealth;

class PendingWatch {
 public:
  PendingWatch(ShardCore* core, PeerHealth* health, Objects* objects)
      : core_(core), health_(health), objects_(objects) {}

  // Starts the timeout after which this replica finishes the object's undecided entry. Call this
  // when it has accepted a new value of another replica there.
  void Watch(Object& object);
  // Starts to finish the object's undecided entry now, unless a request is doing so already.
  void Settle(Object& object);

  // Checks that a timer runs while any object with an undecided entry is watched, and that the
  // watched objects are ordered by deadline.
  void CheckInvariants() const;

 private:
  void Arm(Duration delay);
  void SettleDue(Instant due);

  ShardCore* core_;
  PeerHealth* health_;
  Objects* objects_;
  // The objects with an undecided entry, ordered by when this replica will finish it.
  ObjectList<SettleTag> watched_;
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_PENDING_WATCH_H_
