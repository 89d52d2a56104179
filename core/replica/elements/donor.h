// Serves a replica whose storage engine is behind on an object, by sending it the missing log
// entries or the object's elements (hash fields, table rows and so on).
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_DONOR_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_DONOR_H_

#include "core/replica/elements/copier.h"

namespace paxosstore {

class Donor {
 public:
  Donor(ShardCore* core, Members* members, Objects* objects, Copier* copier)
      : core_(core), members_(members), objects_(objects), copier_(copier) {}

  // Answers a lagging replica's query for an object's data. Drops the query if such answers take
  // more than half of the shard's time, or if the send queue to `from` is long.
  void Receive(NodeId from, const ElementsQuery& query);

  // Checks that the donor drops queries for at most twice kAnswerMax to make up for the time that
  // its answers took, even if the process was paused during an answer.
  void CheckInvariants() const;

 private:
  // Queries are dropped once the donor owes other work more than this much time. Until then, short
  // answers may follow each other without a pause.
  static constexpr Duration kOwedMax = Milliseconds(50);
  // An answer is charged at most this long, because a pause of the process looks like a long
  // answer.
  static constexpr Duration kAnswerMax = Seconds(1);

  void Answer(NodeId from, const ElementsQuery& query);
  void Give(Object& object, const ElementsQuery& query, ElementsReply* reply);
  bool AddPiece(Object& object, const ElementsQuery& query, ElementsReply* reply);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Copier* copier_;
  // Limits the answering of lagging replicas to half of the shard's time. Each answer advances this
  // time by twice its duration, and queries are dropped while it is more than 50 ms in the future.
  Instant rested_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_DONOR_H_
