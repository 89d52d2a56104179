// Opens the files that a start finds, and decides which failures are damage.
#ifndef PAXOSSTORE_STORAGE_LOG_FOUND_FILE_H_
#define PAXOSSTORE_STORAGE_LOG_FOUND_FILE_H_

#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"

namespace paxosstore::storage {

// Null if the file is gone or the disk cannot read it: this is damage, and an engine opens without
// the file. An error if the process cannot open any file, for example because too many are open. If
// that counted as damage, the engine would discard sound objects.
absl::StatusOr<std::unique_ptr<File>> OpenFound(Disk* disk, const std::string& name);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_FOUND_FILE_H_
