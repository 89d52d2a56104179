// Maintains the elements (hash fields, table rows and so on) of a shard's objects in its storage
// engine. They are applied from the log, copied from other replicas if they are behind, and
// compared with theirs.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_OBJECT_ELEMENTS_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_OBJECT_ELEMENTS_H_

#include <string>
#include <string_view>

#include "core/replica/elements/applier.h"
#include "core/replica/elements/comparer.h"
#include "core/replica/elements/copier.h"
#include "core/replica/elements/donor.h"
#include "core/replica/elements/open_copies.h"

namespace paxosstore {

class ObjectElements final : public ObjectListener {
 public:
  ObjectElements(ShardCore* core, Members* members, Objects* objects)
      : copies(core, [this] { CopyNextSoon(); }),
        applier(core, objects, &copies),
        copier(core, members, objects, &applier, &copies),
        donor(core, members, objects, &copier),
        comparer(core, members, objects, &applier, &copier),
        core_(core),
        members_(members),
        objects_(objects) {}

  // Schedules the newly chosen entry to be applied to the storage engine soon, in one batch with
  // the entries that follow.
  void OnChosen(Object& object) override;
  void OnLoaded(Object& object) override;
  void OnMovedAway(Object& object) override;
  // Applies the chosen entries of all objects to the storage engine now.
  void ApplyAll();
  // Call this when the engine has made the object durable up to `entry`. From then on the log keeps
  // only a few older entries, for replicas that are slightly behind.
  void OnDurable(std::string_view object, EntryId entry);
  // Returns the number of objects whose data in the storage engine is known to be behind, and has
  // to be copied from other replicas. A copy counts until it is durable.
  uint64_t CountLacking() const;
  // Queues a copy of each object after `after` whose elements are behind its log. Call it at
  // the start, because a restart may have interrupted or undone a copy.
  void FindMissing(std::string after = {});
  // Returns whether the elements of some object may be missing altogether. Elements that are merely
  // out of date do not count.
  bool IsRestoring() const;
  // Returns whether this replica must not vote on `message` for lack of disk space. While the
  // object's elements are behind, the log has to keep every entry that changes them.
  bool LacksRoomFor(const Object& object, const PaxosMessage& message) const;

  // Checks that a timer runs while log entries wait to be applied to the storage engine, or while a
  // queued copy from other replicas could start. Also checks the invariants of the components.
  void CheckInvariants() const;

  OpenCopies copies;
  Applier applier;
  Copier copier;
  Donor donor;
  Comparer comparer;

 private:
  bool FollowsGap(const Object& object) const;
  void OnTimer();
  void CopyNextSoon();

  ShardCore* core_;
  const Members* members_;
  Objects* objects_;
  // The objects with chosen log entries that are not yet applied to the storage engine.
  ObjectList<ApplyTag> unapplied_;
  bool armed_ = false, copies_next_ = false;
  bool finds_missing_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_OBJECT_ELEMENTS_H_
