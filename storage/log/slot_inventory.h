// The first step of recovery: finds the slots and reads their headers.
#ifndef PAXOSSTORE_STORAGE_LOG_SLOT_INVENTORY_H_
#define PAXOSSTORE_STORAGE_LOG_SLOT_INVENTORY_H_

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "storage/log/slot.h"

namespace paxosstore::storage {

struct FoundSlot {
  Slot slot;
  std::optional<SegmentHeader> header;  // of the slot's last segment, if sound
  bool fresh = false;                   // never used: zeros in place of a segment header
};

struct SlotInventory {
  LogMark mark;
  std::vector<FoundSlot> slots;
  std::vector<std::string> unfinished;
  std::vector<std::string> damaged;  // their own headers are damaged
  uint64_t next_slot = 1;
  bool accepts_damage = false;
};

// FailedPrecondition if another program's format is found (file_format.h), or slots of two logs.
// DataLoss if a slot's own header is damaged: the header was synced before the slot got its name.
// With `accept_damage`, `damaged` lists this slot instead.
absl::StatusOr<SlotInventory> TakeInventory(Disk* disk, LogMark fallback_mark, bool accept_damage);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_SLOT_INVENTORY_H_
