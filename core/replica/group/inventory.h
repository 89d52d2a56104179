// A replica that has lost its log does not know which objects it has voted on. So it must recover
// every object that it does not know. For new objects this costs a round trip to all others, and
// all of them must be up. The inventory ends this. The others name all objects that they have, page
// by page, and this replica checks each. If no other replica has an object, nothing was ever
// decided about it.
//
// The inventory handles one page at a time and gives clients priority. A step of anti-entropy
// restarts it if it has stalled.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_INVENTORY_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_INVENTORY_H_

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "core/replica/group/members.h"
#include "core/replica/group/recovery.h"
#include "core/replica/objects.h"

namespace paxosstore {

// The next objects in `store`. With `with_keys`, those that may have keys: a pending entry may make
// one.
ListReply NamesHeld(const EntryStore& store, const ListQuery& query);

class Inventory {
 public:
  Inventory(ShardCore* core, Members* members, Objects* objects, Recovery* recovery)
      : core_(core), members_(members), objects_(objects), recovery_(recovery) {}

  // Continues if no page is being processed.
  void Continue();
  void Receive(NodeId from, const ListQuery& query);
  // What this replica has; nothing while it does not know all objects.
  std::optional<ListReply> Answer(const ListQuery& query) const;
  // False if this replica did not ask for the reply here.
  bool Receive(const ListReply& reply);
  void OnRecovered(const Object& object);
  // The members have changed: it begins again.
  void Regroup() { round_.reset(); }

 private:
  struct Round {
    uint64_t question = 0;                          // the current question; 0: none
    bool resting = false;                           // pauses between questions: clients go first
    Instant answer_by;                              // after this time, ask another replica
    ReplicaIndex asked = 0;                         // the replica whose objects are being checked
    std::array<std::string, kReplicasMax> cursors;  // the last name that each replica has sent
    bool last_page = false;
    std::set<std::string> open;  // objects of the page that are not checked, or not recovered yet
    std::string begun;           // up to this one, they are being checked
    std::array<bool, kReplicasMax> done{};  // replicas whose objects were all seen
  };
  void AskNext();
  void AskForMore();
  void BeginSome();
  void End();

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Recovery* recovery_;
  std::unique_ptr<Round> round_;  // exists while there may be objects that this replica has
                                  // forgotten completely
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_INVENTORY_H_
