#include "sim/lib/system/sim_file_system.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "core/base/status_macros.h"
#include "sim/lib/system/folder_disk.h"

namespace paxsim {
namespace {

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
  ASSIGN_OR_RETURN(const Entry entry, Resolve(path, "stat"));
  if (!entry.exists) return kNoSuchFile.At(path, "stat");
  return FileInfo{.is_directory = entry.is_folder,
                  .size = entry.is_folder ? 0 : model_->directory().Find(entry.name)->size(),
                  .is_private = true};
}

absl::StatusOr<std::vector<std::string>> SimFileSystem::List(const std::string& path) {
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
