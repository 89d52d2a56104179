// Answers the read queries of other replicas. Most queries find nothing new, and are answered
// without loading the object: only the asking replica reads its disk.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_READ_ANSWERS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_READ_ANSWERS_H_

#include "core/messages/message.h"
#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

class ReadAnswers {
 public:
  ReadAnswers(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  // Answers the read query of `from`. REQUIRES: this replica and `from` both hold the object.
  void Receive(NodeId from, const ReadQuery& query);
  // Answers several read queries of `from`. Ignores those about objects that this replica and
  // `from` do not both hold.
  void Receive(NodeId from, const ReadBundle& bundle);
  // Returns the unchanged ones among the `items` of the read bundle `round`, and sends `from` a
  // full answer about each of the others.
  ItemSet Receive(NodeId from, uint64_t round, std::span<const BundleItem> items);

 private:
  bool IsUnchanged(const ReadQuery& query) const {
    return IsUnchanged(query.object, query.chosen, query.round);
  }
  bool IsUnchanged(std::string_view name, EntryId version, uint64_t round) const;
  void AnswerInFull(NodeId to, const ReadQuery& query);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_READ_ANSWERS_H_
