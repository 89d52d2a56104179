// Read-only access to the directory of a store.
//
// It opens files only for reading, so that not even a bug could change one, and refuses every
// change of the directory. It takes no lock and changes no access time, so it does not disturb a
// node that runs there. That node may change the files in the meantime.
#ifndef PAXOSSTORE_NET_ADMIN_READ_ONLY_DISK_H_
#define PAXOSSTORE_NET_ADMIN_READ_ONLY_DISK_H_

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/disk.h"
#include "storage/posix/posix_error.h"

namespace paxosstore::admin {

class ReadOnlyDisk : public Disk {
 public:
  // Opens the directory `folder` for reading. Returns NotFound if there is no such directory.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<ReadOnlyDisk>> Open(
      const std::string& folder);

  // Opens an existing file for reading. An attempt to create a file returns PermissionDenied.
  [[nodiscard]] absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name,
                                                           OpenMode mode) override;
  [[nodiscard]] absl::Status Rename(std::string_view from, std::string_view to) override;
  [[nodiscard]] absl::Status Remove(std::string_view name) override;
  [[nodiscard]] absl::StatusOr<std::vector<std::string>> List() const override;
  // Does nothing and never calls `done`, because this disk is read-only.
  void SyncDirectory(Done done) override;

 private:
  ReadOnlyDisk(std::string path, storage::FileDescriptor folder)
      : path_(std::move(path)), folder_(std::move(folder)) {}

  const std::string path_;
  const storage::FileDescriptor folder_;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_READ_ONLY_DISK_H_
