#include "sim/lib/system/sim_file_system.h"

#include <paxsim/runtime/disk.h>
#include <paxsim/runtime/executor.h>
#include <paxsim/runtime/file_system.h>
#include <paxsim/sim_disk.h>

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "core/base/check.h"
#include "core/base/status_macros.h"

namespace paxsim {
namespace {

// One folder of a simulated disk as a Disk: the result of FileSystem::OpenDisk.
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

// Returns the names of the files and folders directly in `folder`, as the page cache shows them.
// `folder` is "a/b/", or "" for the top. The name of a folder ends with a slash.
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
  RETURN_IF_ERROR(disk_->BeginCall(IoCall::kList, folder_));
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

// An error of the operating system, with the code and the words that Linux leads to.
struct FileError {
  absl::Status At(const std::string& path, std::string_view call) const {
    return absl::Status(code, path + ": " + std::string(call) + ": " + reason);
  }

  absl::StatusCode code;
  const char* reason;
};
constexpr FileError kNoSuchFile{absl::StatusCode::kNotFound, "No such file or directory"};
constexpr FileError kFileExists{absl::StatusCode::kAlreadyExists, "File exists"};
constexpr FileError kIsDirectory{absl::StatusCode::kFailedPrecondition, "Is a directory"};
constexpr FileError kNotDirectory{absl::StatusCode::kFailedPrecondition, "Not a directory"};
constexpr FileError kNotEmpty{absl::StatusCode::kFailedPrecondition, "Directory not empty"};
constexpr FileError kNotOpenForThis{absl::StatusCode::kFailedPrecondition, "Bad file descriptor"};

// Begins a sync with `start`, and blocks the calling thread until it has ended.
absl::Status BlockForSync(::paxsim::Process& process, absl::FunctionRef<void(Done)> start) {
  absl::Status result = absl::CancelledError("the process has ended");
  start([&process, &result, fiber = process.fiber_id()](absl::Status status) {
    result = std::move(status);
    process.Wake(fiber);
  });
  process.Sleep(::paxsim::kForever);
  return result;
}

class SimSequentialFile : public SequentialFile {
 public:
  SimSequentialFile(::paxsim::Process* process, std::shared_ptr<SimDisk> disk,
                    std::unique_ptr<File> file, std::string path, bool writes)
      : process_(process),
        disk_(std::move(disk)),
        file_(std::move(file)),
        path_(std::move(path)),
        writes_(writes) {}

  absl::StatusOr<std::string> Read(size_t length) override {
    if (writes_) return kNotOpenForThis.At(path_, "read");
    ASSIGN_OR_RETURN(const uint64_t size, file_->Size());
    std::string bytes;
    if (offset_ >= size) return bytes;
    RETURN_IF_ERROR(file_->ReadAt(offset_, std::min<uint64_t>(length, size - offset_), &bytes));
    offset_ += bytes.size();
    return bytes;
  }

  absl::Status Append(std::string_view bytes) override {
    if (!writes_) return kNotOpenForThis.At(path_, "write");
    ASSIGN_OR_RETURN(const uint64_t size, file_->Size());
    return file_->WriteAt(size, bytes);
  }

  absl::Status Sync() override {
    if (!process_->CanBlock() || !disk_->Check().ok()) return disk_->SyncNow(*file_);
    return BlockForSync(*process_, [this](Done done) { file_->Sync(std::move(done)); });
  }

 private:
  ::paxsim::Process* const process_;
  const std::shared_ptr<SimDisk> disk_;  // must outlive file_
  const std::unique_ptr<File> file_;
  const std::string path_;
  const bool writes_;
  uint64_t offset_ = 0;  // where the next Read begins
};

constexpr char kPublicPathsFile[] = "permissions/public";

// Returns a line break, followed by one line for each path that all users can read.
std::string PublicPaths(const DiskModel& disk) {
  std::string lines;
  if (const auto file = disk.directory().Find(kPublicPathsFile))
    file->Read(0, file->size(), &lines);
  return "\n" + lines;
}

}  // namespace

std::string FolderNameOf(std::string_view path) {
  std::string name;
  for (const auto part : absl::StrSplit(std::string(path), '/', absl::SkipEmpty())) {
    if (part == "..") {
      name.resize(FolderOf(name).size());
    } else if (part != ".") {
      absl::StrAppend(&name, part, "/");
    }
  }
  return name;
}

SimFileSystem::SimFileSystem(::paxsim::Process* process, int process_id)
    : process_(process),
      process_id_(process_id),
      model_(&process->disk_model()),
      disk_(model_->MountWithFolders()) {}

absl::StatusOr<SimFileSystem::Entry> SimFileSystem::Resolve(const std::string& path,
                                                            std::string_view call) const {
  RETURN_IF_ERROR(disk_->Check());
  if (path.empty()) return kNoSuchFile.At(path, call);
  const SimDirectory& directory = model_->directory();
  std::string name = FolderNameOf(path);
  if (name.empty() || directory.Find(name) != nullptr) return Entry{name, true, true};
  name.pop_back();
  for (std::string_view above = FolderOf(name); !above.empty(); above = FolderOf(above)) {
    if (directory.Find(above.substr(0, above.size() - 1)) != nullptr)
      return kNotDirectory.At(path, call);
  }
  const std::string_view parent = FolderOf(name);
  if (!parent.empty() && directory.Find(parent) == nullptr) return kNoSuchFile.At(path, call);
  return Entry{name, directory.Find(name) != nullptr, false};
}

absl::StatusOr<std::string> SimFileSystem::ResolveFolder(const std::string& path,
                                                         std::string_view call) const {
  ASSIGN_OR_RETURN(const Entry entry, Resolve(path, call));
  if (!entry.is_folder) return (entry.exists ? kNotDirectory : kNoSuchFile).At(path, call);
  return entry.name;
}

absl::StatusOr<std::unique_ptr<SequentialFile>> SimFileSystem::Open(const std::string& path,
                                                                    Access access) {
  ASSIGN_OR_RETURN(const Entry entry, Resolve(path, "open"));
  if (entry.exists && access == Access::kCreatePrivate) return kFileExists.At(path, "open");
  if (!entry.exists && access == Access::kRead) return kNoSuchFile.At(path, "open");
  if (entry.is_folder) return kIsDirectory.At(path, "open");
  ASSIGN_OR_RETURN(std::unique_ptr<File> file, disk_->Open(entry.name, OpenMode::kOpenOrCreate));
  if (access == Access::kOverwrite) RETURN_IF_ERROR(file->Truncate(0));
  return std::make_unique<SimSequentialFile>(process_, disk_, std::move(file), path,
                                             access != Access::kRead);
}

absl::StatusOr<FileInfo> SimFileSystem::Stat(const std::string& path) {
  RETURN_IF_ERROR(disk_->BeginCall(IoCall::kStat, path));
  ASSIGN_OR_RETURN(const Entry entry, Resolve(path, "stat"));
  if (!entry.exists) return kNoSuchFile.At(path, "stat");
  return FileInfo{
      .is_directory = entry.is_folder,
      .size = entry.is_folder ? 0 : model_->directory().Find(entry.name)->size(),
      .is_private = !absl::StrContains(PublicPaths(*model_), "\n" + Canonical(path) + "\n")};
}

absl::Status SimFileSystem::MakePrivate(const std::string& path) {
  ASSIGN_OR_RETURN(const FileInfo info, Stat(path));
  if (info.is_private) return absl::OkStatus();
  std::string paths = PublicPaths(*model_);
  const std::string line = "\n" + Canonical(path);
  model_->Install(kPublicPathsFile, paths.erase(paths.find(line + "\n"), line.size()).substr(1));
  return absl::OkStatus();
}

absl::StatusOr<std::vector<std::string>> SimFileSystem::List(const std::string& path) {
  RETURN_IF_ERROR(disk_->BeginCall(IoCall::kList, path));
  ASSIGN_OR_RETURN(const std::string folder, ResolveFolder(path, "list"));
  std::vector<std::string> names = NamesIn(*model_, folder);
  for (std::string& name : names) {
    if (name.ends_with('/')) name.pop_back();
  }
  std::ranges::sort(names);
  return names;
}

absl::Status SimFileSystem::MakeDirectory(const std::string& path) {
  ASSIGN_OR_RETURN(const Entry entry, Resolve(path, "mkdir"));
  if (entry.exists) return kFileExists.At(path, "mkdir");
  return disk_->Open(entry.name + "/", OpenMode::kCreate).status();
}

absl::Status SimFileSystem::Rename(const std::string& from, const std::string& to) {
  ASSIGN_OR_RETURN(const Entry source, Resolve(from, "rename"));
  ASSIGN_OR_RETURN(const Entry target, Resolve(to, "rename"));
  if (!source.exists) return kNoSuchFile.At(from, "rename");
  if (source.is_folder || target.is_folder) return kIsDirectory.At(from, "rename");
  return disk_->Rename(source.name, target.name);
}

absl::Status SimFileSystem::Remove(const std::string& path) {
  ASSIGN_OR_RETURN(const Entry entry, Resolve(path, "remove"));
  if (!entry.exists) return kNoSuchFile.At(path, "remove");
  if (entry.is_folder && !NamesIn(*model_, entry.name).empty()) return kNotEmpty.At(path, "remove");
  return disk_->Remove(entry.name);
}

absl::Status SimFileSystem::SyncDirectory(const std::string& path) {
  ASSIGN_OR_RETURN(const std::string folder, ResolveFolder(path, "open"));
  if (!process_->CanBlock()) return disk_->SyncFolderNow(folder);
  return BlockForSync(*process_, [&](Done done) { disk_->SyncFolder(folder, std::move(done)); });
}

std::string SimFileSystem::Canonical(const std::string& path) {
  std::string absolute = "/" + FolderNameOf(path);
  if (absolute.size() > 1) absolute.pop_back();
  return absolute;
}

absl::StatusOr<std::unique_ptr<Disk>> SimFileSystem::OpenDisk(const std::string& folder,
                                                              Executor* executor) {
  const absl::Status made = MakeDirectory(folder);
  if (made.ok()) RETURN_IF_ERROR(SyncDirectory(folder + "/.."));
  if (!absl::IsAlreadyExists(made)) RETURN_IF_ERROR(made);
  ASSIGN_OR_RETURN(const std::string name, ResolveFolder(folder, "open"));
  if (LockHolder(folder).has_value())
    return absl::FailedPreconditionError(absl::StrCat(folder, ": in use by process ", process_id_));
  RETURN_IF_ERROR(disk_->Open(name + std::string(kLockName), OpenMode::kOpenOrCreate).status());
  const auto lock = std::make_shared<const int>(process_id_);
  locks_[name] = lock;
  // With a mount of its own, the syncs of this folder do not wait for those of other folders.
  return std::make_unique<FolderDisk>(model_, model_->MountWithFolders(), name, executor, lock);
}

std::unique_ptr<Disk> SimFileSystem::OpenReadOnlyDisk(const std::string& folder) {
  return std::make_unique<FolderDisk>(model_, disk_, FolderNameOf(folder), nullptr, nullptr);
}

std::optional<int> SimFileSystem::LockHolder(const std::string& folder) {
  const auto found = locks_.find(FolderNameOf(folder));
  if (found == locks_.end() || found->second.expired()) return std::nullopt;
  return process_id_;
}

}  // namespace paxsim
