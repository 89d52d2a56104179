// The files of a machine, by path, with calls that block. Part of the seam. Configuration files,
// identity files and backups use it; a shard uses Disk (disk.h).
//
// The rules of durability are those of Disk: the contents of a file survive a crash only after its
// Sync, and a new, renamed or removed name only after SyncDirectory of the directory that holds the
// name. This also applies to the name of a new directory. Errors name the path and the system's
// reason, and have the code NotFound or AlreadyExists where that is the cause. Only their owner has
// access to new files and directories, including those of a Disk.
#ifndef PAXSIM_RUNTIME_FILE_SYSTEM_H_
#define PAXSIM_RUNTIME_FILE_SYSTEM_H_

#include <paxsim/runtime/disk.h>
#include <paxsim/runtime/executor.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxsim {

// A file that is read or written once, from its start to its end. Destruction closes it.
class SequentialFile {
 public:
  virtual ~SequentialFile() = default;
  // Returns the next `length` bytes, or fewer at the end of the file.
  [[nodiscard]] virtual absl::StatusOr<std::string> Read(size_t length) = 0;
  // Writes all of `bytes` without buffering them. After an error, any prefix may have been written.
  [[nodiscard]] virtual absl::Status Append(std::string_view bytes) = 0;
  // Blocks until the contents of the file are durable.
  [[nodiscard]] virtual absl::Status Sync() = 0;
};

struct FileInfo {
  bool is_directory = false;
  uint64_t size = 0;
  // True if users other than the owner and its group have no permission on the file.
  bool is_private = false;
};

class FileSystem {
 public:
  enum class Access : uint8_t {
    kRead,
    kOverwrite,      // Creates the file, or truncates it if it exists.
    kCreatePrivate,  // Creates a file that only its owner can use; AlreadyExists if it exists.
  };

  virtual ~FileSystem() = default;
  [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<SequentialFile>> Open(
      const std::string& path, Access access) = 0;
  // Follows symbolic links. Returns NotFound only if the path names nothing, not even a broken
  // link.
  [[nodiscard]] virtual absl::StatusOr<FileInfo> Stat(const std::string& path) = 0;
  // Returns the names in a directory, without "." and "..", in ascending order.
  [[nodiscard]] virtual absl::StatusOr<std::vector<std::string>> List(const std::string& path) = 0;
  // Creates one directory, whose parent must exist.
  [[nodiscard]] virtual absl::Status MakeDirectory(const std::string& path) = 0;
  // Removes all permissions of the group and of other users from a file or directory.
  [[nodiscard]] virtual absl::Status MakePrivate(const std::string& path) = 0;
  // Renames a file atomically, and replaces `to` if it exists.
  [[nodiscard]] virtual absl::Status Rename(const std::string& from, const std::string& to) = 0;
  // Removes a file or an empty directory.
  [[nodiscard]] virtual absl::Status Remove(const std::string& path) = 0;
  // Blocks until the names in the directory are durable.
  [[nodiscard]] virtual absl::Status SyncDirectory(const std::string& path) = 0;
  // Returns the absolute form of `path`, without symbolic links, "." and "..". The path need not
  // exist.
  virtual std::string Canonical(const std::string& path) = 0;

  // Opens the directory `folder` as a Disk whose completions run on `executor`, and locks it until
  // the Disk is destroyed. Creates the directory if it is missing, but not its parents. Returns
  // FailedPrecondition if it is locked. The lock is a file named kLockName, which the Disk hides.
  [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<Disk>> OpenDisk(const std::string& folder,
                                                                       Executor* executor) = 0;
  // Returns the directory `folder` as a Disk that takes no lock and refuses every change.
  virtual std::unique_ptr<Disk> OpenReadOnlyDisk(const std::string& folder) = 0;
  // Returns the id of the process that has locked `folder` with OpenDisk (0 if the id is unknown),
  // or nullopt if there is none.
  virtual std::optional<int> LockHolder(const std::string& folder) = 0;

  static constexpr std::string_view kLockName = "LOCK";
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_FILE_SYSTEM_H_
