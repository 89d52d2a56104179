// A replica that has lost its log does not know which objects it has voted on. So it must recover
// every object that it does not know. For new objects this costs a round trip to all others, and
// all of them must be up. The inventory ends this. The others name all objects that they have, page
// by page, and this replica checks each. If no other replica has an object, nothing was ever
// decided about it. Last, it goes through its own store, for the objects that it has learnt
// meanwhile.
//
// The inventory handles one page at a time and gives clients priority. A step of anti-entropy
// restarts it if it has stalled.
#ifndef PAXOSSTORE_CORE_REPLICA_GROUP_INVENTORY_H_
#define PAXOSSTORE_CORE_REPLICA_GROUP_INVENTORY_H_

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "core/replica/group/members.h"
#include "core/replica/group/recovery.h"
#include "core/replica/objects.h"

namespace paxosstore {

// The next objects in `store` that `counts`. With `with_keys`, only those that may have keys: a
// pending entry may make one.
ListReply NamesHeld(const EntryStore& store, const ListQuery& query,
                    absl::FunctionRef<bool(std::string_view object)> counts,
                    const ShardOptions& options = {});

// The same for what this replica and `other` both hold, with the numbers of its keys.
ListReply ListShared(const EntryStore& store, const Members& members, const Objects& objects,
                     NodeId other, const ListQuery& query, const ShardOptions& options);

class Inventory {
 public:
  Inventory(ShardCore* core, Members* members, Objects* objects, Recovery* recovery)
      : core_(core), members_(members), objects_(objects), recovery_(recovery) {}

  // Continues if no page is being processed.
  void Continue();
  // This replica has lost its disk, and enough others are up to give it all objects back.
  bool FetchesAll() const;
  // Names what this replica holds: for clients all of it, else what it shares with the asker.
  void Receive(NodeId from, const ListQuery& query);
  // False if this replica did not ask for the reply here.
  bool Receive(const ListReply& reply);
  void OnRecovered(const Object& object);
  // The members have changed: it begins again.
  void Regroup() {
    round_.reset();
    has_begun_own_ = false;
  }

 private:
  struct Round {
    uint64_t question = 0;                  // the current question; 0: none
    bool resting = false;                   // pauses between questions: clients go first
    Instant answer_by;                      // after this time, ask another replica
    NodeId asked;                           // the replica whose objects are being checked
    std::map<NodeId, std::string> cursors;  // the last name that each replica has looked at
    std::map<NodeId, uint64_t> listed;      // how many names each has given
    uint64_t keys_at_first = 0;             // by the first answer
    bool last_page = false;
    std::set<std::string> open;  // objects of the page that are not checked, or not recovered yet
    std::string begun;           // up to this one, they are being checked
    std::set<NodeId> done;       // replicas whose objects were all seen
  };
  bool LacksWitnesses(const Group& group) const;
  void AskNext();
  void AskForMore();
  void BeginPage(const ListReply& reply);
  void BeginSome();
  void EndWhenDurable();
  void End();
  void BeginOwn();
  void ListOwn();

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Recovery* recovery_;
  std::unique_ptr<Round> round_;  // while it is under way
  bool has_begun_own_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_GROUP_INVENTORY_H_
