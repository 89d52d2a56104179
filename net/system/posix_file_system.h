// The FileSystem of a production process: POSIX files. Errors have the form "path: call: reason".
#ifndef PAXOSSTORE_NET_SYSTEM_POSIX_FILE_SYSTEM_H_
#define PAXOSSTORE_NET_SYSTEM_POSIX_FILE_SYSTEM_H_

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/runtime/system.h"

namespace paxosstore::net {

class PosixFileSystem : public FileSystem {
 public:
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
  // REQUIRES: any thread may call the Post of `executor`.
  absl::StatusOr<std::unique_ptr<Disk>> OpenDisk(const std::string& folder,
                                                 Executor* executor) override;
  std::unique_ptr<Disk> OpenReadOnlyDisk(const std::string& folder) override;
  std::optional<int> LockHolder(const std::string& folder) override;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SYSTEM_POSIX_FILE_SYSTEM_H_
