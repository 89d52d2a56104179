// A replica that has lost its log does not know which objects it has voted on. So it must recover
// every object that it does not know. For new objects this costs a round trip to all others, and
// all of them must be up. The inventory ends this state. The other replicas list all their objects,
// page by page, and this replica checks each. If no other replica has an object, nothing was ever
// decided about it. Finally, this replica scans its own store for the objects that it has learned
// of in the meantime.
//
// The inventory handles one page at a time and gives clients priority. A step of anti-entropy
// restarts it if it has stalled.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_INVENTORY_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_INVENTORY_H_

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"
#include "core/replica/repair/recovery.h"

namespace paxosstore {

class Inventory {
 public:
  Inventory(ShardCore* core, Members* members, Objects* objects, Recovery* recovery)
      : core_(core), members_(members), objects_(objects), recovery_(recovery) {}

  // Advances the inventory, in which a replica that lost data checks all objects page by page.
  // Starts it if one is due, retries the current page, or requests the next page.
  void Continue();
  // Returns true if this replica has lost its disk, and enough other replicas are up to restore all
  // its objects.
  bool FetchesAll() const;
  // Lists the objects that this replica holds: all that may have keys if `query.with_keys` is set
  // (a client's KEYS or SCAN), and otherwise those that it shares with `from`.
  void Receive(NodeId from, const ListQuery& query);
  // Starts to check a page of object names from another replica. Returns false if `reply` does not
  // answer the outstanding query.
  bool Receive(const ListReply& reply);
  void OnRecovered(const Object& object);
  // Discards the progress of listing the other replicas' objects, so that it starts over. Call this
  // after a change of members.
  void Regroup() {
    round_.reset();
    has_begun_own_ = false;
  }

  // Checks that no page of object names is requested while another is being processed, and that
  // this replica's own list never counts towards the quorum of lists.
  void CheckInvariants() const;

 private:
  struct Round {
    // The number that identifies the outstanding query for a page of names; 0 if there is none.
    uint64_t question = 0;
    // True while the inventory pauses, to keep to its rate limit or to wait for the disk.
    bool resting = false;
    // The deadline for the requested page of names, after which another replica is asked.
    Instant answer_by;
    // The replica whose list of object names is being fetched and checked.
    NodeId asked;
    // Maps each replica to the object name after which its next page starts.
    std::map<NodeId, std::string> cursors;
    // Maps each replica to the number of object names that it has sent so far.
    std::map<NodeId, uint64_t> listed;
    // The number of keys that the first replying replica held when the listing began.
    uint64_t keys_at_first = 0;
    bool last_page = false;
    // The objects of the current page of names whose forgotten votes are not checked or recovered
    // yet.
    std::set<std::string> open;
    // The last object name of the current page whose check has started.
    std::string begun;
    // The replicas whose lists of objects have been checked to the end.
    std::set<NodeId> done;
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
  // The progress of listing and checking all objects after a loss of data; null if that is not
  // running.
  std::unique_ptr<Round> round_;
  bool has_begun_own_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_INVENTORY_H_
