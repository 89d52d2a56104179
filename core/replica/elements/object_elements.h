// The elements of a shard's objects in its storage engine: applied from the log, copied from other
// replicas if they are behind, and compared with theirs.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_OBJECT_ELEMENTS_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_OBJECT_ELEMENTS_H_

#include <string_view>

#include "core/replica/elements/applier.h"
#include "core/replica/elements/comparer.h"
#include "core/replica/elements/copier.h"
#include "core/replica/elements/donor.h"
#include "core/replica/elements/open_copies.h"

namespace paxosstore {

class ObjectElements {
 public:
  ObjectElements(ShardCore* core, Members* members, Objects* objects)
      : copies(core, [this] { CopyNextSoon(); }),
        applier(core, objects, &copies),
        copier(core, members, objects, &applier, &copies),
        donor(core, members, objects, &applier, &copier),
        comparer(core, members, objects, &applier, &copier),
        core_(core),
        objects_(objects) {}

  // The engine gets the new entry soon, together with the following ones.
  void OnChosen(Object& object);
  // Applies the chosen entries of all objects now.
  void ApplyAll();
  // The engine reports this. From now on this replica keeps the older entries only for others that
  // may be a little behind.
  void OnDurable(std::string_view object, EntryId entry);
  // The objects that are known to lack elements here.
  uint64_t CountLacking() const;

  OpenCopies copies;
  Applier applier;
  Copier copier;
  Donor donor;
  Comparer comparer;

 private:
  void OnTimer();
  void CopyNextSoon();

  ShardCore* core_;
  Objects* objects_;
  ObjectList<ApplyTag> unapplied_;  // objects with entries that the engine does not have yet
  bool armed_ = false, copies_next_ = false;
  Instant rested_at_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_OBJECT_ELEMENTS_H_
