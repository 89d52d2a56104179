// Writes the log records of a shard's objects to the store, and tells their protocol when the
// records are durable. It also counts the keys that only the objects in memory know of.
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

  // Starts a write that the object's protocol has asked for. A store error fails the shard.
  void Write(Object& object, Effects::Write& write);
  // Records in the store that the newest entry is chosen. REQUIRES: log().needs_mark().
  void MarkChosen(Object& object);
  // Returns the record that MarkChosen would write, and treats it as written.
  // REQUIRES: log().needs_mark().
  EntryRecord TakeMark(Object& object);
  // Updates the key count after a step of the object's protocol.
  void CountLive(Object& object);
  // Returns the number of keys in `slots`, including changes that are known only in memory.
  uint64_t CountKeys(Slots slots) const;

 private:
  bool ClaimFormatOf(const EntryRecord& record);

  ShardCore* core_;
  Objects* objects_;
  // For each slot, how many more keys the chosen values in memory have than the store has counted.
  SlotCounts live_difference_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_LOG_WRITER_H_
