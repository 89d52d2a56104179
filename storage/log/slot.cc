#include "storage/log/slot.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "storage/log/bad_sectors.h"

namespace paxosstore::storage {

absl::Status Slot::Read(uint64_t offset, uint64_t length, bool salvaging, std::string* out) const {
  const absl::Status read = file->ReadAt(offset, length, out);
  if (read.ok()) return read;
  if (!absl::IsDataLoss(read)) return WithFile(name, read);
  damaged = true;
  DECISION(kWholeNode, "cannot read {} at offset {} (salvaging: {})", name, offset, salvaging);
  if (!salvaging || PLANTED_BUG(kBadSectorEndsSalvage)) return WithFile(name, read);
  *out = ReadWhatIsReadable(*file, offset, std::min(length, bytes - std::min(bytes, offset)));
  return absl::OkStatus();
}

absl::Status DamageError(std::string_view file, uint64_t offset, std::string_view what) {
  return absl::DataLossError(std::string(file) + ": offset " + std::to_string(offset) + ": " +
                             std::string(what));
}

absl::Status WithFile(std::string_view file, const absl::Status& status) {
  return absl::Status(status.code(), std::string(file) + ": " + std::string(status.message()));
}

}  // namespace paxosstore::storage
