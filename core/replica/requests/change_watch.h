// Notifies nodes that hold no replica of an object when the object changes, because their clients
// may be blocked until it has data (BLPOP). It also remembers which keys the recent entries of
// such an object have changed.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_CHANGE_WATCH_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_CHANGE_WATCH_H_

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>

#include "core/replica/objects/objects.h"
#include "core/replica/requests/changed_keys.h"

namespace paxosstore {

class ChangeWatch {
 public:
  // A remote node's long poll for a change of an object is answered after this time even without a
  // change. This shows the node that this replica is alive, and its next poll reveals log entries
  // that this replica has missed.
  static constexpr Duration kMost = Milliseconds(500);

  ChangeWatch(ShardCore* core, Objects* objects) : core_(core), objects_(objects) {}

  // Runs `work` when the object has a chosen entry newer than `newer_than`, possibly at once, and
  // after kMost at the latest. Drops `work` if the store fails.
  void Await(const std::string& object, EntryId newer_than, Work work);
  // Returns whether a node has recently waited for a change of the object.
  bool IsWatched(std::string_view object) const {
    return !histories_.empty() && histories_.contains(object);
  }
  // Call this when `version`, which changes `keys`, has become the object's newest chosen entry.
  void OnChosen(std::string_view object, EntryId version, const ChangedKeys& keys);
  // Returns the keys that the entries after `after` and up to `upto` have changed.
  ChangedKeys KeysBetween(std::string_view object, EntryId after, EntryId upto) const;

  // Checks that `watches_` has entries only for objects whose change some node is waiting for.
  void CheckInvariants() const;

 private:
  struct Watch {
    EntryId newer_than;
    Work work;
  };
  // The keys that the entries after `after` and up to `upto` have changed, oldest first.
  struct History {
    EntryId after, upto;
    std::deque<std::pair<EntryId, uint64_t>> keys;
    TimerId expiry;
  };
  void KeepHistory(const std::string& object, EntryId version);
  void End(const std::string& object, uint64_t number);

  ShardCore* core_;
  Objects* objects_;
  // The pending waits for a change: maps an object's name to its watches, each keyed by a unique
  // serial number.
  std::map<std::string, std::map<uint64_t, Watch>, std::less<>> watches_;
  std::map<std::string, History, std::less<>> histories_;
  uint64_t last_number_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_CHANGE_WATCH_H_
