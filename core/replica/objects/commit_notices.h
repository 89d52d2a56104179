// Commit notices say "this entry is chosen". A replica that finds an entry chosen sends them to the
// others soon, unless the next message about the object has informed them first.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_COMMIT_NOTICES_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_COMMIT_NOTICES_H_

#include "core/replica/context/members.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class CommitNotices {
 public:
  // A commit notice is delayed by this long, unless it is hurried.
  static constexpr Duration kDelay = Milliseconds(2);

  CommitNotices(ShardCore* core, Members* members) : core_(core), members_(members) {}

  // Queues a notice to the other replicas that the object's newest entry is chosen. It is sent
  // after a short delay.
  void Owe(Object& object);
  // Notifies the other replicas at once that the object's newest entry is chosen. Does nothing
  // unless Owe has queued such a notice.
  void Send(Object& object);
  // Sends at once the queued notice that the object's newest entry is chosen, unless it could
  // overtake a large value that is still in transit.
  void Hurry(Object& object);
  // Cancels the object's queued commit notice, if it has one.
  void Forget(Object& object) { Unlink<NoticeTag>(object); }

  // Checks that the timer that sends commit notices is running whenever one is queued.
  void CheckInvariants() const;

 private:
  void SendAll();
  bool WouldOvertakeValue(const Object& object) const;

  ShardCore* core_;
  Members* members_;
  ObjectList<NoticeTag> owed_;
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_COMMIT_NOTICES_H_
