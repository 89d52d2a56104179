// Writes the log records of a shard's objects to the store, and notifies their protocol when the
// records are durable. It also corrects the store's key count for chosen entries that are known
// only in memory.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_LOG_WRITER_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_LOG_WRITER_H_

#include <cstdint>

#include "core/replica/context/shard_core.h"
#include "core/replica/objects/object.h"

namespace paxosstore {

class Objects;

class LogWriter {
 public:
  LogWriter(ShardCore* core, Objects* objects) : core_(core), objects_(objects) {}

  // Starts to write to the store a log record that the object's Paxos protocol has produced, and
  // notifies the protocol when it is durable. A store error fails the shard.
  void Write(Object& object, Effects::Write& write);
  // Returns the callback for a write or a barrier that makes the object's current acceptor state
  // durable. The object stays in memory until then.
  Done AwaitPending(Object& object);
  // Records in the store that the object's newest log entry is chosen.
  // REQUIRES: the store does not know that yet (ObjectLog::needs_mark).
  void MarkChosen(Object& object);
  // Returns the log record which says that the object's newest entry is chosen, and treats that
  // record as written.
  // REQUIRES: the store does not know yet that the entry is chosen (ObjectLog::needs_mark).
  EntryRecord TakeMark(Object& object);
  // Updates the shard's key count with the number of keys in the object's newest chosen value. Call
  // this whenever that value may have changed.
  void CountLive(Object& object);
  // Notes that the object has `more` keys than before beyond those that the store counts.
  void AddKeys(std::string_view object, int64_t more) {
    live_difference_.Add(SlotOfObject(object), more);
  }
  // Returns the number of keys in `slots`, including changes that are known only in memory.
  uint64_t CountKeys(Slots slots) const;
  // Raises the data format if a peer's `value` of `object`, which may be null, needs that. Returns
  // false if the disk is too full for it, or if the shard has failed. The caller must then ignore
  // the value, as if its message had been lost.
  [[nodiscard]] bool PrepareFor(std::string_view object, const ValuePtr& value);

 private:
  absl::Status ClaimFormatOf(std::string_view object, const ValuePtr& value);

  ShardCore* core_;
  Objects* objects_;
  // For each slot, how many more keys the chosen values in memory have than the store has counted.
  SlotCounts live_difference_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_LOG_WRITER_H_
