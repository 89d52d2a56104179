// Finds the files of an engine's log at a start.
#ifndef PAXOSSTORE_STORAGE_ENGINE_LOG_INVENTORY_H_
#define PAXOSSTORE_STORAGE_ENGINE_LOG_INVENTORY_H_

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"
#include "storage/engine_log/format.h"
#include "storage/engine_log/options.h"

namespace paxosstore::storage::engine_log {

struct Segment {
  std::string name;
  std::shared_ptr<File> file;
  uint64_t end = kFirstGroup;    // end of the last sound group
  uint64_t bytes = kFirstGroup;  // size of the file
  bool damaged = false;          // something in it could not be read (storage/log/quarantine.h)
};
struct FreeFile {
  std::string name;
  uint64_t bytes = 0;
};

struct Inventory {
  using Table = absl::btree_map<SegmentNumber, Segment>;
  Table segments;
  std::vector<FreeFile> free;
  std::vector<std::string> rubbish;  // to be removed when the engine starts
  std::vector<std::string> damaged;  // segments that the disk cannot open
  std::vector<std::string> others;   // all files that do not belong to the log
  SegmentNumber next{1};             // greater than the number of any file, now or earlier
  std::optional<LogMark> mark;
};
// An error if a file exists but cannot be opened, or has a version that this program does not know.
// Then nothing may be changed.
absl::StatusOr<Inventory> TakeInventory(Disk* disk, const Options& options);

}  // namespace paxosstore::storage::engine_log

#endif  // PAXOSSTORE_STORAGE_ENGINE_LOG_INVENTORY_H_
