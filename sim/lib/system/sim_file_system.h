// The FileSystem of one simulated process, on the disk of its machine.
//
// There are no links, and README.md says which files are private. The working directory is "/". A
// sync blocks the calling thread for as long as the disk takes. In a callback of an event loop it
// takes no time.
#ifndef PAXOSSTORE_SIM_LIB_SYSTEM_SIM_FILE_SYSTEM_H_
#define PAXOSSTORE_SIM_LIB_SYSTEM_SIM_FILE_SYSTEM_H_

#include <paxsim/process.h>
#include <paxsim/runtime/file_system.h>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxsim {

// Returns the name that the directory `path` has on a disk with folders: "a/b/" for "/a/./b", and
// "" for "/".
std::string FolderNameOf(std::string_view path);

class SimFileSystem : public FileSystem {
 public:
  // Creates the file system of the running process of `process`, whose id is `process_id`.
  SimFileSystem(::paxsim::Process* process, int process_id);

  absl::StatusOr<std::unique_ptr<SequentialFile>> Open(const std::string& path,
                                                       Access access) override;
  absl::StatusOr<FileInfo> Stat(const std::string& path) override;
  absl::StatusOr<std::vector<std::string>> List(const std::string& path) override;
  absl::Status MakeDirectory(const std::string& path) override;
  absl::Status MakePrivate(const std::string& path) override;
  absl::Status Rename(const std::string& from, const std::string& to) override;
  absl::Status Remove(const std::string& path) override;
  absl::Status SyncDirectory(const std::string& path) override;
  std::string Canonical(const std::string& path) override;
  absl::StatusOr<std::unique_ptr<Disk>> OpenDisk(const std::string& folder,
                                                 Executor* executor) override;
  std::unique_ptr<Disk> OpenReadOnlyDisk(const std::string& folder) override;
  std::optional<int> LockHolder(const std::string& folder) override;

 private:
  // What a path names.
  struct Entry {
    std::string name;  // the name on the disk, which ends with a slash only for an existing folder
    bool exists = false;
    bool is_folder = false;
  };
  // Fails if the process has ended, or if the parent of `path` is not a directory. `call` names the
  // operation in the error.
  absl::StatusOr<Entry> Resolve(const std::string& path, std::string_view call) const;
  // Returns the name of the existing directory `path` on the disk.
  absl::StatusOr<std::string> ResolveFolder(const std::string& path, std::string_view call) const;

  ::paxsim::Process* const process_;
  const int process_id_;
  DiskModel* const model_;
  const std::shared_ptr<SimDisk> disk_;
  // The locks by folder. Each is held until its Disk is destroyed.
  std::map<std::string, std::weak_ptr<const void>> locks_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SYSTEM_SIM_FILE_SYSTEM_H_
