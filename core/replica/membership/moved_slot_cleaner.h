// Removes the objects of slots that this replica has given away, while it still holds others.
//
// If such a slot comes back, the replica votes at once, like one that has missed every entry. This
// is safe for the same reason as for a new member: none of its earlier votes counts any more,
// because a majority of the slot's new replicas has copied what was decided (state transfer), and
// because replicas accept only messages of their own configuration. The replica must not reuse a
// ballot (Group::rounds_before, ObjectLog::Learn). Also, a power cut must not bring back a record
// that contradicts its later messages, so removals are made durable before the slot comes back.
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MOVED_SLOT_CLEANER_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MOVED_SLOT_CLEANER_H_

#include <string>
#include <utility>
#include <vector>

#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

class MovedSlotCleaner {
 public:
  MovedSlotCleaner(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  // Starts a background sweep that deletes the objects of slots that this replica no longer holds.
  // Does nothing if a sweep is running, or if one has completed since the last membership change or
  // data loss. Call it repeatedly, because a sweep skips objects that are in use.
  // REQUIRES: a majority of each replica group has finished the state transfer of the current
  // configuration.
  void Remove();
  // Whether deletions of objects have been written to the log but are not durable yet.
  bool in_flight() const { return in_flight_; }

  // Checks that deletions are in flight only during a sweep over the objects, and that no sweep was
  // begun under a configuration newer than the current one.
  void CheckInvariants() const;

 private:
  // The period during which a completed deletion of moved objects need not be repeated: it ends
  // when the configuration or this replica's generation (its count of data losses) changes. Deleted
  // objects may reappear after a data loss.
  using Epoch = std::pair<ConfigurationId, Generation>;
  Epoch epoch() const { return {members_->configuration.id, members_->generations->own}; }
  bool MayGoOn();
  void DropElements();
  void RemoveRecord(const std::string& name);
  void RemoveFromLog(const std::vector<std::string>& names, bool last);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Epoch done_in_, begun_in_;
  bool sweeping_ = false, in_flight_ = false;
  bool some_were_busy_ = false;
  std::string cursor_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_MOVED_SLOT_CLEANER_H_
