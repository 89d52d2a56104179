#include "storage/log/found_file.h"

namespace paxosstore::storage {

absl::StatusOr<std::unique_ptr<File>> OpenFound(Disk* disk, const std::string& name) {
  absl::StatusOr<std::unique_ptr<File>> file = disk->Open(name, OpenMode::kExisting);
  // An I/O error may be transient, so only the second one counts as damage.
  if (absl::IsDataLoss(file.status())) file = disk->Open(name, OpenMode::kExisting);
  if (absl::IsNotFound(file.status()) || absl::IsDataLoss(file.status())) return nullptr;
  return file;
}

}  // namespace paxosstore::storage
