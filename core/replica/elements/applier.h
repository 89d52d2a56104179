// Applies chosen entries to the storage engine. Each replica does this at its own time, with
// several entries in one write. Consensus does not wait for it. Only evaluating commands and
// reading need the engine to be up to date with the newest chosen entry.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_APPLIER_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_APPLIER_H_

#include "core/elements/element_batch.h"
#include "core/replica/elements/open_copies.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

// Returns whether the object, as of `value`, has elements: data such as hash fields or table rows
// that the storage engine holds. Returns false for null.
inline bool HasElements(const ValuePtr& value) {
  return value != nullptr && value->elements != Value::Elements::kNone;
}

class Applier {
 public:
  // The state of an object in the storage engine. kCurrent: the entries were applied. kBehind: the
  // local log lacks some, so the data must be copied from other replicas. kFailed: a storage error
  // has stopped the shard. kApplying: large entries are being applied in slices, after which the
  // object's requests are resumed.
  enum class Level : uint8_t { kCurrent, kBehind, kFailed, kApplying };

  Applier(ShardCore* core, Objects* objects, OpenCopies* copies)
      : core_(core), objects_(objects), copies_(copies) {}

  // Call this when the object has just been loaded. If the storage engine has applied the entry
  // whose value the log holds as undecided, learns that it is chosen. If the engine is ahead of the
  // log otherwise, the log has lost its tail, and the object is dropped from the engine.
  void OnLoaded(Object& object);
  // Applies the object's chosen entries to the storage engine, as far as the local log has them. If
  // some are missing, queues the object to be copied from other replicas and returns kBehind.
  Level BringUp(Object& object);
  // Writes `batch`, which brings the object up to log entry `entry`, to the storage engine. Returns
  // kFailed on an error, and otherwise kCurrent. If `ends_import` is set, the batch completes the
  // import in progress, whose result replaces the object's elements.
  Level Give(Object& object, EntryId entry, const ElementBatch& batch, bool ends_import = false);
  // Drops an unfinished import that lies beside the object's elements. An error fails the shard.
  void CancelImport(const Object& object);
  // Returns a copy that continues from what the storage engine has of the object.
  ElementCopy NewCopy(const Object& object) const;
  // Deletes all of the object's data from the storage engine. An error fails the shard.
  void Drop(Object& object);
  // Returns how many times an object's data was dropped from the storage engine.
  uint64_t drops() const { return drops_; }

  // Checks that the storage engine is not ahead of the object's log, and that the object knows if
  // the engine has data of it. The entries that wait in memory to be applied must be chosen, in
  // ascending order, and not older than the engine's state. REQUIRES: this replica holds the
  // object.
  void CheckInvariants(const Object& object) const;

 private:
  struct LongApply;

  bool Gather(Object& object, EntryId applied, std::vector<ValuePtr>& values);
  Level Apply(Object& object, EntryId applied, std::vector<ValuePtr> values);
  bool RunSlice(LongApply& job);
  void Finish(Object& object, const LongApply& job);
  void GiveUpToGap(Object& object, EntryId applied);

  ShardCore* core_;
  Objects* objects_;
  OpenCopies* copies_;
  uint64_t drops_ = 0;
  SliceQueue slices_ = core_->NewSliceQueue();
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_APPLIER_H_
