// Commit notices say "this entry is chosen". A replica that finds an entry chosen sends them to the
// others soon, unless the next message about the object has told them first.
#ifndef PAXOSSTORE_CORE_REPLICA_COMMIT_NOTICES_H_
#define PAXOSSTORE_CORE_REPLICA_COMMIT_NOTICES_H_

#include "core/replica/group/members.h"
#include "core/replica/object.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class CommitNotices {
 public:
  CommitNotices(ShardCore* core, Members* members) : core_(core), members_(members) {}

  void Owe(Object& object);
  // Without the usual delay. Nothing if none is owed.
  void Send(Object& object);
  // The same, unless the value is still on its way.
  void Hurry(Object& object);
  void Forget(Object& object) { Unlink<NoticeTag>(object); }

 private:
  void SendAll();
  bool WouldOvertakeValue(const Object& object) const;

  ShardCore* core_;
  Members* members_;
  ObjectList<NoticeTag> owed_;
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_COMMIT_NOTICES_H_
