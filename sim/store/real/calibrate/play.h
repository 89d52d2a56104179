// A Play is a sequence of operations on the files of one directory, which can be carried out on any
// Disk.
#ifndef PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_PLAY_H_
#define PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_PLAY_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/runtime/runtime.h"

namespace paxosstore::sim::calibrate {

struct DiskStep {
  enum class Kind : uint8_t { kOpen, kWrite, kTruncate, kSync, kRename, kRemove, kSyncDirectory };
  Kind kind;
  // The number of the file to write, truncate or sync. A kOpen step assigns this number to the file
  // that it opens.
  uint32_t file = 0;
  std::string name = {};   // the file name, for kOpen, kRename and kRemove
  std::string to = {};     // the new name, for kRename
  uint64_t offset = 0;     // the byte offset of a kWrite, or the new file size of a kTruncate
  std::string bytes = {};  // the data of a kWrite
};
using Play = std::vector<DiskStep>;

// Describes the step, for example "write 512 bytes to file 3 at 4096".
std::string ToString(const DiskStep& step);

class Player {
 public:
  explicit Player(Disk* disk) : disk_(disk) {}

  // Carries out `step` on the disk, and calls `done` with its status. For a sync, `done` runs
  // later; for other steps, it runs before Do returns.
  void Do(const DiskStep& step, Done done);

 private:
  absl::Status DoAtOnce(const DiskStep& step);

  Disk* const disk_;
  std::map<uint32_t, std::unique_ptr<File>> files_;
};

}  // namespace paxosstore::sim::calibrate

#endif  // PAXOSSTORE_SIM_STORE_REAL_CALIBRATE_PLAY_H_
