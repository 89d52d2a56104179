// Damaged files of the store are kept until this replica has restored everything that they may have
// contained. This takes one round of anti-entropy over all objects. Each object that the round
// found without its votes or its storage engine data must then be restored.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_DAMAGED_FILES_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_DAMAGED_FILES_H_

#include <map>
#include <string>

#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"

namespace paxosstore {

class DamagedFiles {
 public:
  DamagedFiles(ShardCore* core, Members* members, Objects* objects)
      : core_(core), members_(members), objects_(objects) {}

  // Starts to track the damaged files that the store has quarantined, unless some are tracked
  // already. Fails the shard if they exceed their size limit. Call this when anti-entropy begins a
  // pass over all objects.
  void Poll();
  // Records that the object `name` lacks its votes or its storage engine data, so that the damaged
  // files are kept until it is restored. `chosen` is the object's newest chosen entry.
  void NoteMissing(std::string_view name, EntryId chosen);
  // Deletes the damaged files if everything that they may have contained is restored. `all_seen` is
  // true if anti-entropy has just finished a pass over all objects.
  void Check(bool all_seen);
  const Quarantine& files() const { return files_; }

  // Checks that objects are tracked as awaiting restoration only while there are damaged files.
  void CheckInvariants() const;

 private:
  bool IsBack(const std::string& name, EntryId chosen);

  enum class Phase : uint8_t { kNothing, kLooking, kWaiting };
  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Phase phase_ = Phase::kNothing;
  // The damaged files that the store had set aside when the current scan of all objects began.
  Quarantine files_;
  // Maps each object that is not restored yet to the log entry that the engine must reach for it.
  std::map<std::string, EntryId> missing_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_DAMAGED_FILES_H_
