// A sequence of operations on the files of one folder, which can be carried out on any Disk.
#ifndef PAXOSSTORE_SIM_CALIBRATE_PLAY_H_
#define PAXOSSTORE_SIM_CALIBRATE_PLAY_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/runtime/disk.h"

namespace paxosstore::paxsim::calibrate {

struct DiskStep {
  enum class Kind : uint8_t { kOpen, kWrite, kTruncate, kSync, kRename, kRemove, kSyncDirectory };
  Kind kind;
  uint32_t file = 0;       // the number that kOpen gave it; not for operations on names
  std::string name = {};   // for kOpen, kRename, kRemove
  std::string to = {};     // the new name, for kRename
  uint64_t offset = 0;     // for kWrite; the new size for kTruncate
  std::string bytes = {};  // for kWrite
};
using Play = std::vector<DiskStep>;

// Returns a description such as "write 512 bytes to file 3 at 4096".
std::string ToString(const DiskStep& step);

class Player {
 public:
  explicit Player(Disk* disk) : disk_(disk) {}

  // Carries out the step. `done` runs when it is complete: later, for syncs, else before this
  // returns.
  void Do(const DiskStep& step, Done done);

 private:
  absl::Status DoAtOnce(const DiskStep& step);

  Disk* const disk_;
  std::map<uint32_t, std::unique_ptr<File>> files_;
};

}  // namespace paxosstore::paxsim::calibrate

#endif  // PAXOSSTORE_SIM_CALIBRATE_PLAY_H_
