// The small file `memory`. It contains what a replica knows about lost votes
// (core/paxoslog/generations.h), from which segment on its log is complete, and where its log ends.
// storage/FORMAT.md has the bytes.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_MEMORY_FILE_H_
#define PAXOSSTORE_STORAGE_ENTRIES_MEMORY_FILE_H_

#include <memory>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "core/paxoslog/generations.h"
#include "core/runtime/runtime.h"
#include "storage/log/alive.h"
#include "storage/log/format.h"
#include "storage/log/log_end.h"

namespace paxosstore::storage {

struct StoredMemory {
  Generations generations;
  // Segments below this one existed when something was lost. Objects that only they contain are
  // recovering.
  SegmentNumber whole_from;
  MemoryNumber number;  // of this state of the file
  LogEnd log_end;
  friend bool operator==(const StoredMemory&, const StoredMemory&) = default;
};

std::string EncodeMemory(const StoredMemory& memory);
// DataLoss if `bytes` is not exactly one encoded memory.
absl::StatusOr<StoredMemory> DecodeMemory(std::string_view bytes);

class MemoryFile {
 public:
  static constexpr std::string_view kName = "memory";
  explicit MemoryFile(Disk* disk) : disk_(disk) {}

  // An empty memory if there is no file. DataLoss if the file is damaged.
  absl::StatusOr<StoredMemory> Read() const;
  // Replaces the file as a whole: a crash leaves the old or the new one. Several calls may be in
  // progress; they finish in order.
  void Write(const StoredMemory& memory, Done durable);

 private:
  void Reserve();
  void Install(const absl::Status& synced, Done durable);

  Disk* const disk_;
  bool writing_ = false;        // also while the error is on its way that a full disk made no file
  std::unique_ptr<File> file_;  // being written
  // This is the encoded size of the state that was written last.
  size_t last_bytes_ = 0;
  // Waits until the current write has finished.
  std::unique_ptr<StoredMemory> next_;
  std::vector<Done> next_durable_;
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_MEMORY_FILE_H_
