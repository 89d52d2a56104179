// Sends the messages of the objects' protocols to the other replicas. It drops a resend of a large
// value while an earlier copy may still be in transit or being written.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_SENDER_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_SENDER_H_

#include "core/replica/context/members.h"
#include "core/replica/context/read_queries.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class Sender {
 public:
  Sender(ShardCore* core, Members* members)
      : core_(core), members_(members), queries_(core, members) {}

  // Sends a Paxos message that the object's protocol has produced. Drops it if it repeats a large
  // value whose earlier copy may still be in transit or being written.
  void Send(Object& object, ProtocolStep::Send& send);
  // Queues read queries that ask the replicas `ask.whom` for their state of the object. EndTurn
  // sends them.
  void Ask(Object& object, const ProtocolStep::Ask& ask);
  // Answers the read query of `to` with the object's Paxos state, unless the reply would repeat a
  // large value that `to` may not have received yet.
  void Answer(Object& object, NodeId to, const ReadQuery& query);
  // Sends the collected read queries. Call this at the end of each task of the shard's executor.
  void EndTurn() { queries_.Send(); }

  // Returns whether `value` exceeds ShardOptions::small_value_bytes_max, above which needless
  // resends are avoided. `value` may be null.
  bool IsLarge(const ValuePtr& value) const;
  // Returns true if this replica has accepted a value above ShardOptions::small_value_bytes_max at
  // the object's next entry, and is still writing it to disk.
  bool IsWritingLarge(const Object& object) const;

  // Checks that no read query is left unsent.
  void CheckInvariants() const { queries_.CheckInvariants(); }

 private:
  bool IsLarge(const PaxosMessage& message) const;
  bool MayStillBeWritten(Object& object, const ProtocolStep::Send& send);
  bool MayStillBeRead(Object& object, const ProtocolStep::Send& send);

  ShardCore* core_;
  Members* members_;
  ReadQueries queries_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_SENDER_H_
