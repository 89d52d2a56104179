// A slot: a preallocated file that holds one segment after another.
#ifndef PAXOSSTORE_STORAGE_LOG_SLOT_H_
#define PAXOSSTORE_STORAGE_LOG_SLOT_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "storage/log/format.h"

namespace paxosstore::storage {

struct Slot {
  uint64_t number = 0;
  std::string name;
  std::unique_ptr<File> file;
  uint64_t bytes = 0;  // size of the file
  // Something in it could not be read, so it must not be overwritten (quarantine.h).
  mutable bool damaged = false;
  // If recovery has salvaged a segment from this slot, this is the size of its headers and of the
  // commit groups with valid checksums. Otherwise it is 0.
  uint64_t salvaged_bytes = 0;

  // As File::ReadAt; errors name the file. With `salvaging`, sectors that the disk cannot read come
  // as zeros. Either way they make the slot a damaged one.
  absl::Status Read(uint64_t offset, uint64_t length, bool salvaging, std::string* out) const;
};

// A slot in use.
struct LiveSegment {
  SegmentNumber number;
  Slot slot;
  uint64_t end = kFirstGroupAt;  // where the next group goes; aligned
  // These two are valid only if this incarnation has written all of the segment.
  Sequence first = {};
  GroupHeader last_group = {};
};

// DataLoss with the message "log-000003: offset 4711: what".
absl::Status DamageError(std::string_view file, uint64_t offset, std::string_view what);
// The same status with the file's name before the message.
absl::Status WithFile(std::string_view file, const absl::Status& status);

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_SLOT_H_
