// Read-only access to the directory of a store.
//
// It opens files only for reading, so that not even a bug could change one, and refuses every
// change of the directory. It takes no lock and changes no access time, so it does not disturb a
// node that runs there. That node may change the files in the meantime.
#ifndef PAXOSSTORE_NET_SYSTEM_READ_ONLY_DISK_H_
#define PAXOSSTORE_NET_SYSTEM_READ_ONLY_DISK_H_

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/runtime.h"

namespace paxosstore::net {

class ReadOnlyDisk : public Disk {
 public:
  // Gives access to the directory `folder`. If there is none, Open and List return NotFound.
  explicit ReadOnlyDisk(std::string folder) : path_(std::move(folder)) {}

  // Opens an existing file for reading. An attempt to create a file returns PermissionDenied.
  [[nodiscard]] absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name,
                                                           OpenMode mode) override;
  [[nodiscard]] absl::Status Rename(std::string_view from, std::string_view to) override;
  [[nodiscard]] absl::Status Remove(std::string_view name) override;
  [[nodiscard]] absl::StatusOr<std::vector<std::string>> List() const override;
  // Does nothing and never calls `done`, because this disk is read-only.
  void SyncDirectory(Done done) override;

 private:
  const std::string path_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SYSTEM_READ_ONLY_DISK_H_
