// Removes the objects of slots that this replica has given away, while it still holds others.
//
// If such a slot comes back, the replica votes at once, as one that has missed everything. Like a
// new member it may: no vote of its earlier time counts any more, because a majority has taken
// over, and because replicas believe only what was said in their own configuration. It must not use
// a ballot again (Group::rounds_before, ObjectLog::Learn). And what it has said since must not be
// contradicted by a record that a power cut brings back, so removals are durable first.
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_LEFTOVERS_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_LEFTOVERS_H_

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/replica/group/members.h"
#include "core/replica/objects.h"

namespace paxosstore {

class Leftovers {
 public:
  Leftovers(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  // A majority of each group has taken over in the current configuration. Call it again and again.
  void Remove();
  // Removals have been written that a power cut may undo.
  bool in_flight() const { return in_flight_; }

 private:
  // What a sweep holds for: after a loss, removed objects are back.
  using Epoch = std::pair<ConfigurationId, Generation>;
  Epoch epoch() const { return {members_->configuration.id, members_->generations.own}; }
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
  Instant step_began_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_LEFTOVERS_H_
