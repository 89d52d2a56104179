// Applies chosen entries to the storage engine. Each replica does this at its own time, with
// several entries in one write. Consensus does not wait for it. Only evaluating commands and
// reading need the elements of the newest chosen entry.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_APPLIER_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_APPLIER_H_

#include "core/elements/element_batch.h"
#include "core/replica/elements/open_copies.h"
#include "core/replica/objects.h"

namespace paxosstore {

// Whether the value's object has elements.
inline bool HasElements(const ValuePtr& value) {
  return value != nullptr && value->elements != Value::Elements::kNone;
}

class Applier {
 public:
  // The state of an object in the engine, compared with its newest chosen entry.
  enum class Level : uint8_t { kCurrent, kBehind, kFailed };

  Applier(ShardCore* core, Objects* objects, OpenCopies* copies)
      : core_(core), objects_(objects), copies_(copies) {}

  // The object has just been loaded into memory. Checks that its log has the entries that the
  // engine still needs.
  void OnLoaded(Object& object);
  // Applies the entries up to the newest chosen one, as far as this replica holds them. An object
  // that stays behind waits for a copy.
  Level BringUp(Object& object);
  // Applies `batch`, which gives the elements of `entry`.
  Level Give(Object& object, EntryId entry, const ElementBatch& batch);
  void Drop(Object& object);
  // Returns how often Drop was called.
  uint64_t drops() const { return drops_; }

 private:
  bool Gather(Object& object, EntryId applied, ElementBatch* batch);
  void GiveUpToGap(Object& object, EntryId applied);

  ShardCore* core_;
  Objects* objects_;
  OpenCopies* copies_;
  uint64_t drops_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_APPLIER_H_
