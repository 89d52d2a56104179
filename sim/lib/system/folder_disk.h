// One folder of a simulated disk as a Disk: the result of FileSystem::OpenDisk.
#ifndef PAXOSSTORE_SIM_LIB_SYSTEM_FOLDER_DISK_H_
#define PAXOSSTORE_SIM_LIB_SYSTEM_FOLDER_DISK_H_

#include <paxsim/runtime/disk.h>
#include <paxsim/runtime/executor.h>
#include <paxsim/sim_disk.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace paxsim {

// Returns the names of the files and folders directly in `folder`, as the page cache shows them.
// `folder` is "a/b/", or "" for the top. The name of a folder ends with a slash.
std::vector<std::string> NamesIn(const DiskModel& model, const std::string& folder);

class FolderDisk : public Disk {
 public:
  // Shows `folder` ("a/b/") of `disk`, which is from MountWithFolders of `model`. Completions run
  // on `executor`. If that is null, every change is refused. `lock` is kept until the destruction.
  FolderDisk(const DiskModel* model, std::shared_ptr<SimDisk> disk, std::string folder,
             Executor* executor, std::shared_ptr<const void> lock);

  absl::StatusOr<std::unique_ptr<File>> Open(std::string_view name, OpenMode mode) override;
  absl::Status Rename(std::string_view from, std::string_view to) override;
  absl::Status Remove(std::string_view name) override;
  absl::StatusOr<std::vector<std::string>> List() const override;
  void SyncDirectory(Done done) override;
  uint64_t FreeBytes() const override { return disk_->FreeBytes(); }

 private:
  // Returns the name of a file on `disk_`, or an error if `name` is invalid or `changes` is
  // refused.
  absl::StatusOr<std::string> FullName(std::string_view name, bool changes) const;

  const DiskModel* const model_;
  const std::shared_ptr<SimDisk> disk_;
  const std::string folder_;
  // Completions refer weakly to this pointer, so that they are dropped with the disk.
  const std::shared_ptr<Executor*> executor_;
  const std::shared_ptr<const void> lock_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SYSTEM_FOLDER_DISK_H_
