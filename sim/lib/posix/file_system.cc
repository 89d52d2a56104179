#include "sim/lib/posix/file_system.h"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <utility>

#include "sim/lib/posix/call.h"

namespace paxsim::posix {
namespace {

constexpr int kDescriptorsMax = 4096;

}  // namespace

FileSystem& FileSystem::Of(Process& process) { return StateOf<FileSystem>(process, &process); }

FileSystem::FileSystem(Process* process)
    : process_(process),
      disk_(process->disk_model().MountWithFolders()),
      first_descriptor_(kFirstDescriptor + static_cast<int>(process->id().value() % 256 * 1024 +
                                                            process->starts() % 1024) *
                                               kDescriptorsMax) {}

Inode* FileSystem::InodeOf(const std::string& name) {
  if (name.empty()) return &top_;
  const SimDirectory::FilePtr file = process_->disk_model().directory().Find(name);
  if (file == nullptr) return nullptr;
  const mode_t type = name.ends_with('/') ? S_IFDIR : S_IFREG;
  const uint64_t number = random_device_.number + 1 + inodes_.size();
  return &inodes_.try_emplace(file, Inode{file, number, type}).first->second;
}

Result FileSystem::Place::missing() const {
  return error < 0 ? error : inode == nullptr ? -ENOENT : 0;
}

FileSystem::Place FileSystem::Look(std::string_view path) {
  if (path.empty()) return {.inode = &top_};
  for (size_t begin = 0;;) {
    const size_t end = std::min(path.find('/', begin), path.size());
    if (end - begin > NAME_MAX) return {-ENAMETOOLONG};
    const std::string name(path.substr(0, end));
    Inode* const file = InodeOf(name);
    Inode* const folder = InodeOf(name + "/");
    if (file != nullptr && end < path.size()) return {-ENOTDIR};
    if (end + 1 >= path.size()) {
      return file != nullptr || folder == nullptr ? Place{0, name, file}
                                                  : Place{0, name + "/", folder};
    }
    if (folder == nullptr) return {-ENOENT};
    begin = end + 1;
  }
}

Result FileSystem::Install(std::shared_ptr<OpenFile> file) {
  const auto slot = std::ranges::find(descriptors_, nullptr) - descriptors_.begin();
  if (slot == kDescriptorsMax) return -EMFILE;
  if (slot == std::ssize(descriptors_)) descriptors_.emplace_back();
  descriptors_[static_cast<size_t>(slot)] = std::move(file);
  return first_descriptor_ + slot;
}

Result FileSystem::Open(std::string_view path, int flags) {
  const Place place = Look(path);
  const bool creates = (flags & O_CREAT) != 0;
  if (const Result error = creates ? place.error : place.missing(); error < 0) return error;
  if (creates && path.ends_with('/')) return -EISDIR;
  if (creates && (flags & O_EXCL) != 0 && place.inode != nullptr) return -EEXIST;
  std::unique_ptr<File> file;
  if (place.is_folder()) {
    if ((flags & (O_ACCMODE | O_CREAT | O_TRUNC)) != O_RDONLY) return -EISDIR;
  } else {
    if ((flags & O_DIRECTORY) != 0) return creates ? -EINVAL : -ENOTDIR;
    absl::StatusOr<std::unique_ptr<File>> opened = disk_->Open(place.name, OpenMode::kOpenOrCreate);
    if (!opened.ok()) return ResultOf(opened.status());
    file = *std::move(opened);
  }
  auto open = std::make_shared<OpenFile>(process_, disk_.get(), InodeOf(place.name),
                                         std::move(file), place.name, flags);
  if ((flags & O_TRUNC) != 0) open->writable() ? open->Truncate(0) : Truncate(path, 0);
  return Install(std::move(open));
}

Result FileSystem::OpenRandomDevice(int flags) {
  return Install(std::make_shared<OpenFile>(process_, disk_.get(), &random_device_, nullptr,
                                            "/dev/urandom", flags));
}

std::shared_ptr<OpenFile> FileSystem::Find(int descriptor) const {
  const auto slot = static_cast<size_t>(descriptor - first_descriptor_);
  return slot < descriptors_.size() ? descriptors_[slot] : nullptr;
}

Result FileSystem::Duplicate(int descriptor) {
  return Find(descriptor) == nullptr ? -EBADF : Install(Find(descriptor));
}

Result FileSystem::Close(int descriptor) {
  if (Find(descriptor) == nullptr) return -EBADF;
  descriptors_[static_cast<size_t>(descriptor - first_descriptor_)] = nullptr;
  return 0;
}

Result FileSystem::Stat(std::string_view path, struct stat* out) {
  const Place place = Look(path);
  if (place.missing() == 0) place.inode->Stat(*process_, out);
  return place.missing();
}

Result FileSystem::Truncate(std::string_view path, int64_t size) {
  const Result opened = size < 0 ? -EINVAL : Open(path, O_WRONLY);
  if (opened < 0) return opened;
  const Result result = Find(static_cast<int>(opened))->Truncate(size);
  Close(static_cast<int>(opened));
  return result;
}

Result FileSystem::Rename(std::string_view from, std::string_view to) {
  const Place source = Look(from), target = Look(to);
  for (const Result error : {source.error, target.error, source.missing()}) {
    if (error < 0) return error;
  }
  if (source.is_folder()) Refuse("rename of a directory", "rename the files in it instead");
  if (to.ends_with('/')) return -ENOTDIR;
  if (target.is_folder()) return from.starts_with(target.name) ? -ENOTEMPTY : -EISDIR;
  return ResultOf(disk_->Rename(source.name, target.name));
}

Result FileSystem::Unlink(std::string_view path) {
  const Place place = Look(path);
  if (place.missing() < 0) return place.missing();
  return place.is_folder() ? -EISDIR : ResultOf(disk_->Remove(place.name));
}

Result FileSystem::MakeFolder(std::string_view path) {
  const Place place = Look(path);
  if (place.error < 0) return place.error;
  if (place.inode != nullptr) return -EEXIST;
  return ResultOf(disk_->Open(place.name + "/", OpenMode::kCreate).status());
}

Result FileSystem::RemoveFolder(std::string_view path) {
  const Place place = Look(path);
  if (place.missing() < 0) return place.missing();
  if (!place.is_folder()) return -ENOTDIR;
  if (place.inode == &top_) return -EBUSY;
  return List(place.name).size() > 2 ? -ENOTEMPTY : ResultOf(disk_->Remove(place.name));
}

std::vector<FileSystem::Entry> FileSystem::List(const std::string& folder) {
  if (InodeOf(folder) == nullptr) return {};  // The folder was removed while it was open.
  std::vector<Entry> entries = {{".", InodeOf(folder)},
                                {"..", InodeOf(std::string(FolderOf(folder)))}};
  const SimDirectory::Names& names = process_->disk_model().directory().cached();
  for (auto it = names.upper_bound(folder); it != names.end() && it->first.starts_with(folder);
       ++it) {
    if (FolderOf(it->first) != folder) continue;
    const std::string name = it->first.substr(folder.size());
    entries.push_back({name.substr(0, name.find('/')), InodeOf(it->first)});
  }
  return entries;
}

}  // namespace paxsim::posix
