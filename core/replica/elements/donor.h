// Serves a replica whose storage engine is behind on an object, by sending it the missing log
// entries or the object's elements (hash fields, table rows and so on).
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_DONOR_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_DONOR_H_

#include <map>
#include <string>
#include <tuple>

#include "core/replica/elements/copier.h"

namespace paxosstore {

class Donor {
 public:
  Donor(ShardCore* core, Members* members, Objects* objects, Copier* copier)
      : core_(core), members_(members), objects_(objects), copier_(copier) {}

  // Answers a lagging replica's query for an object's data, as a step of repair. Drops the query if
  // the send queue to `from` is long.
  void Receive(NodeId from, const ElementsQuery& query);

  // Checks that a query is queued here only while the RepairShare has a step queued.
  void CheckInvariants() const;

 private:
  void Answer(NodeId from, const ElementsQuery& query);
  void Give(Object& object, const ElementsQuery& query, ElementsReply* reply);
  bool AddPiece(Object& object, const ElementsQuery& query, ElementsReply* reply);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Copier* copier_;
  // The queries that wait for a step of repair, by sender, object and ElementsQuery::since.
  std::map<std::tuple<NodeId, std::string, EntryId>, ElementsQuery> waiting_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_DONOR_H_
