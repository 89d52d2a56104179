// Answers the questions of reads at other replicas. Most find nothing new. For those no object is
// loaded: only the asker reads its disk.
#ifndef PAXOSSTORE_CORE_REPLICA_READ_ANSWERS_H_
#define PAXOSSTORE_CORE_REPLICA_READ_ANSWERS_H_

#include "core/replica/group/members.h"
#include "core/replica/message.h"
#include "core/replica/objects.h"

namespace paxosstore {

class ReadAnswers {
 public:
  ReadAnswers(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  // REQUIRES: both replicas hold the object.
  void Receive(NodeId from, const ReadQuery& query);
  // Objects that they do not both hold get no answer.
  void Receive(NodeId from, const ReadBundle& bundle);

 private:
  bool IsUnchanged(const ReadQuery& query) const;
  void AnswerInFull(NodeId to, const ReadQuery& query);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_READ_ANSWERS_H_
