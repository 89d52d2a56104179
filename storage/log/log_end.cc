#include "storage/log/log_end.h"

#include <memory>
#include <string>

#include "core/base/status_macros.h"
#include "storage/log/log_recovery.h"
#include "storage/log/slot.h"

namespace paxosstore::storage {
namespace {

// Returns how many bytes recovery has salvaged from the slot, or 0 if it has found no salvaged
// segment there. Spare slots are searched too, because the file `memory` may still list a segment
// that the cleaner has freed.
uint64_t SalvagedBytesOf(uint64_t slot, const RecoveredLog& found) {
  for (const LiveSegment& segment : found.segments) {
    if (segment.slot.number == slot) return segment.slot.salvaged_bytes;
  }
  const auto spare = std::ranges::find(found.spares, slot, &Slot::number);
  return spare == found.spares.end() ? 0 : spare->salvaged_bytes;
}

}  // namespace

absl::Status CheckLogEnd(Disk* disk, const LogEnd& end, const RecoveredLog& found) {
  for (const ListedSlot& listed : SalvagedAmong(end.slots)) {
    if (SalvagedBytesOf(listed.slot, found) >= listed.bytes) continue;
    return absl::DataLossError(SlotName(listed.slot) + ": has lost records since it was salvaged");
  }
  for (const ListedSlot& listed : end.slots) {
    const std::string name = SlotName(listed.slot);
    const absl::StatusOr<std::unique_ptr<File>> file = disk->Open(name, OpenMode::kExisting);
    if (absl::IsNotFound(file.status())) {
      return absl::DataLossError(name + ": is missing, and the log may have ended in it");
    }
    if (!file.ok()) return WithFile(name, file.status());
    ASSIGN_OR_RETURN(const uint64_t bytes, (*file)->Size());
    if (bytes < listed.bytes) return DamageError(name, bytes, "the file is truncated");
  }
  if (found.last >= end.upto) return absl::OkStatus();
  const std::string what = "the log ends at record " + ToString(found.last) + ", and record " +
                           ToString(end.upto) + " was durable";
  if (found.segments.empty()) return absl::DataLossError(what);
  const LiveSegment& last = found.segments.back();
  return DamageError(last.slot.name, last.end, what);
}

}  // namespace paxosstore::storage
