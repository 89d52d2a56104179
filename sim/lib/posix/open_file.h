// An open file, folder or random device of a simulated process: what POSIX calls an open file
// description. Several descriptors may share one.
#ifndef PAXOSSTORE_SIM_LIB_POSIX_OPEN_FILE_H_
#define PAXOSSTORE_SIM_LIB_POSIX_OPEN_FILE_H_

#include <paxsim/process.h>
#include <sys/stat.h>

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace paxsim::posix {

// The result of a system call: a number that is not negative, or -errno.
using Result = int64_t;

// Returns 0 for OK, and otherwise the -errno that corresponds to an error of the simulated disk.
Result ResultOf(const absl::Status& status);
// Fills `bytes` with random numbers that depend only on the seed of the run.
void FillRandomly(Process& process, std::span<char> bytes);

class OpenFile;

// What one life of a process knows about a file or folder, whatever its name.
struct Inode {
  // A copy of a part of the file, which stands in for a shared read-only mapping.
  struct Mapping {
    std::span<char> memory;
    uint64_t offset;
  };
  std::weak_ptr<SimDiskFile> file;  // empty for the top folder and for devices
  uint64_t number = 0;
  mode_t type = S_IFREG;
  std::vector<Mapping> mappings = {};
  std::vector<const OpenFile*> lockers = {};  // the holders of a flock
  bool locked_exclusively = false;

  void Stat(Process& process, struct stat* out) const;
};

class OpenFile {
 public:
  // `file` is null unless `inode` is a regular file. `name` is the name on `disk`, and `flags` are
  // those of open. The pointers must outlive the object.
  OpenFile(Process* process, SimDisk* disk, Inode* inode, std::unique_ptr<File> file,
           std::string name, int flags);
  ~OpenFile();

  const std::string& name() const { return name_; }
  Inode& inode() const { return *inode_; }
  int flags() const { return flags_; }
  void set_appends(bool appends);
  bool readable() const;
  bool writable() const;

  // These functions behave like the system calls. Read and Write use and advance the position of
  // the file if `offset` is kAtPosition.
  static constexpr int64_t kAtPosition = INT64_MIN;
  Result Read(std::span<char> out, int64_t offset);
  Result Write(std::string_view bytes, int64_t offset);
  Result Seek(int64_t offset, int whence);
  Result Truncate(int64_t size);
  Result Allocate(int64_t offset, int64_t length, bool keep_size);
  Result Sync();
  Result Flock(int operation);

 private:
  int64_t size() const;
  // Copies the bytes [from, to) of the file into its mappings.
  void UpdateMappings(uint64_t from, uint64_t to);

  Process* const process_;
  SimDisk* const disk_;
  Inode* const inode_;
  const std::unique_ptr<File> file_;
  const std::string name_;
  int flags_;
  int64_t position_ = 0;
};

}  // namespace paxsim::posix

#endif  // PAXOSSTORE_SIM_LIB_POSIX_OPEN_FILE_H_
