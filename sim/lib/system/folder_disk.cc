#include "sim/lib/system/folder_disk.h"

#include <paxsim/runtime/file_system.h>

#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"

namespace paxsim {
namespace {

absl::Status RefusedAsReadOnly() { return absl::FailedPreconditionError("the disk is read-only"); }

// Returns a completion that passes its status to `done` on the executor, unless `executor` has been
// destroyed by then.
template <typename Completion>
Completion CompleteOn(const std::shared_ptr<Executor*>& executor, Completion done) {
  return [weak = std::weak_ptr(executor), done = std::move(done)](auto result) mutable {
    const std::shared_ptr<Executor*> target = weak.lock();
    if (target == nullptr) return;
    (*target)->Post([weak, done = std::move(done), result = std::move(result)]() mutable {
      if (!weak.expired()) std::move(done)(std::move(result));
    });
  };
}

class FolderFile : public File {
 public:
  FolderFile(std::shared_ptr<SimDisk> disk, std::unique_ptr<File> file, Executor* executor)
      : disk_(std::move(disk)),
        file_(std::move(file)),
        executor_(std::make_shared<Executor*>(executor)) {}

  absl::Status WriteAt(uint64_t offset, std::string_view bytes) override {
    return read_only() ? RefusedAsReadOnly() : file_->WriteAt(offset, bytes);
  }
  absl::Status ReadAt(uint64_t offset, uint64_t length, std::string* out) const override {
    return file_->ReadAt(offset, length, out);
  }
  bool TryReadAt(uint64_t offset, uint64_t length, std::string* out) override {
    return file_->TryReadAt(offset, length, out);
  }
  void ReadAsync(uint64_t offset, uint64_t length, ReadDone done) override {
    CHECK(!read_only());
    file_->ReadAsync(offset, length, CompleteOn(executor_, std::move(done)));
  }
  absl::StatusOr<uint64_t> Size() const override { return file_->Size(); }
  absl::Status Truncate(uint64_t size) override {
    return read_only() ? RefusedAsReadOnly() : file_->Truncate(size);
  }
  void Sync(Done done) override {
    if (read_only()) return std::move(done)(RefusedAsReadOnly());
    file_->Sync(CompleteOn(executor_, std::move(done)));
  }

 private:
  bool read_only() const { return *executor_ == nullptr; }

  const std::shared_ptr<SimDisk> disk_;  // must outlive file_
  const std::unique_ptr<File> file_;
  const std::shared_ptr<Executor*> executor_;
};

}  // namespace

std::vector<std::string> NamesIn(const DiskModel& model, const std::string& folder) {
  const SimDirectory::Names& all = model.directory().cached();
  std::vector<std::string> names;
  for (auto it = all.upper_bound(folder); it != all.end() && it->first.starts_with(folder); ++it) {
    if (FolderOf(it->first) == folder) names.push_back(it->first.substr(folder.size()));
  }
  return names;
}

FolderDisk::FolderDisk(const DiskModel* model, std::shared_ptr<SimDisk> disk, std::string folder,
                       Executor* executor, std::shared_ptr<const void> lock)
    : model_(model),
      disk_(std::move(disk)),
      folder_(std::move(folder)),
      executor_(std::make_shared<Executor*>(executor)),
      lock_(std::move(lock)) {}

absl::StatusOr<std::string> FolderDisk::FullName(std::string_view name, bool changes) const {
  if (name.empty() || name.find('/') != name.npos || name == "." || name == ".." ||
      name == FileSystem::kLockName) {
    return absl::InvalidArgumentError("'" + std::string(name) + "': not a file name");
  }
  if (changes && *executor_ == nullptr) return RefusedAsReadOnly();
  return folder_ + std::string(name);
}

absl::StatusOr<std::unique_ptr<File>> FolderDisk::Open(std::string_view name, OpenMode mode) {
  ASSIGN_OR_RETURN(const std::string full, FullName(name, mode == OpenMode::kCreate));
  if (*executor_ == nullptr) mode = OpenMode::kExisting;
  ASSIGN_OR_RETURN(std::unique_ptr<File> file, disk_->Open(full, mode));
  return std::make_unique<FolderFile>(disk_, std::move(file), *executor_);
}

absl::Status FolderDisk::Rename(std::string_view from, std::string_view to) {
  ASSIGN_OR_RETURN(const std::string full_from, FullName(from, true));
  ASSIGN_OR_RETURN(const std::string full_to, FullName(to, true));
  return disk_->Rename(full_from, full_to);
}

absl::Status FolderDisk::Remove(std::string_view name) {
  ASSIGN_OR_RETURN(const std::string full, FullName(name, true));
  return disk_->Remove(full);
}

absl::StatusOr<std::vector<std::string>> FolderDisk::List() const {
  RETURN_IF_ERROR(disk_->Check());
  if (!folder_.empty() && model_->directory().Find(folder_) == nullptr)
    return absl::NotFoundError("/" + folder_ + ": open: No such file or directory");
  std::vector<std::string> names = NamesIn(*model_, folder_);
  std::erase_if(names, [](const std::string& name) {
    return name.ends_with('/') || name == FileSystem::kLockName;
  });
  return names;
}

void FolderDisk::SyncDirectory(Done done) {
  if (*executor_ == nullptr) return std::move(done)(RefusedAsReadOnly());
  disk_->SyncFolder(folder_, CompleteOn(executor_, std::move(done)));
}

}  // namespace paxsim
