// Decides for how long an object's deletions are kept for replicas that are behind. Only deletions
// need this: the record of a live element always shows the entry that wrote it.
//
// An object's recent log entries are divided into two consecutive periods. When the bytes of the
// deletions in the newer period exceed a sixteenth of the object's size, the older period is
// forgotten and a new one begins. A period lasts at least LsmOptions::changes_kept entries. An
// object without deletions thus forgets nothing.
#ifndef PAXOSSTORE_STORAGE_LSM_RETENTION_H_
#define PAXOSSTORE_STORAGE_LSM_RETENTION_H_

#include <cstdint>
#include <string_view>

#include "core/base/ids.h"

namespace paxosstore::storage::lsm {

struct Core;

class Retention {
 public:
  // Returns the state of an object that a restart has found at entry `applied`. The size of its
  // earlier deletions is unknown, so they are kept for the shortest time.
  static Retention AfterRestart(EntryId applied);

  void NoteDeletions(uint64_t bytes);
  // Call this when `object` goes from entry `from` to entry `to`. Returns the entry up to which its
  // deletions may now be forgotten, or 0.
  EntryId Advance(const Core& core, std::string_view object, EntryId from, EntryId to);

 private:
  EntryId older_upto_;  // The last entry of the older period.
  uint32_t older_bytes_ = 0, newer_bytes_ = 0;
};

}  // namespace paxosstore::storage::lsm

#endif  // PAXOSSTORE_STORAGE_LSM_RETENTION_H_
