// A file of the main part: runs of any objects, one after another. Only one incarnation appends to
// it. After that it never changes. It is removed when no run in it is needed.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_FILE_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_FILE_H_

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>

#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/main_delta/format.h"

namespace paxosstore::storage::main_delta {

struct MainFile {
  uint64_t number = 0;
  std::string name;
  std::unique_ptr<File> file;
  uint64_t bytes = 0;       // its size
  uint64_t synced = 0;      // so much of what was appended since the start is durable
  uint64_t live_bytes = 0;  // size of the runs that an object or a current merge needs
  bool emptying = false;    // merges move its live runs to other files
  // The file may be removed only when the log is durable up to this record, which released the last
  // run.
  Lsn needed_until;
  mutable uint64_t read_bytes = 0;  // since the start
  mutable bool damaged = false;     // something in it could not be read (storage/log/quarantine.h)

  uint64_t garbage_bytes() const { return bytes - std::min(bytes, kFileHeaderBytes + live_bytes); }
  // Reads exactly `length` bytes. DataLoss if the file is too short.
  absl::Status Read(uint64_t offset, uint64_t length, std::string* out) const;
  absl::Status Damage(uint64_t offset, std::string_view what) const;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_FILE_H_
