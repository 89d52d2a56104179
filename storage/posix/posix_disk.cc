#include "storage/posix/posix_disk.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/statusor.h"
#include "core/base/status_macros.h"
#include "storage/posix/posix_error.h"
#include "storage/posix/posix_file.h"
#include "storage/posix/sync_threads.h"

namespace paxosstore::storage {
namespace {

std::string ParentOf(const std::string& folder) {
  const size_t end = folder.find_last_not_of('/');
  const size_t slash = end == std::string::npos ? end : folder.rfind('/', end);
  if (slash == std::string::npos) return ".";
  return slash == 0 ? "/" : folder.substr(0, slash);
}

absl::StatusOr<FileDescriptor> OpenExistingFolder(const std::string& folder) {
  FileDescriptor fd(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!fd.valid()) return PosixError(folder, "open", errno);
  return fd;
}

absl::Status SyncFolder(const std::string& folder) {
  ASSIGN_OR_RETURN(const FileDescriptor fd, OpenExistingFolder(folder));
  if (RetryInterrupted([&] { return fsync(fd.get()); }) != 0) {
    return PosixError(folder, "fsync", errno);
  }
  return absl::OkStatus();
}

// What the holder wrote about itself, for the error message only.
std::string HolderOf(const FileDescriptor& lock) {
  std::array<char, 32> text{};
  const ssize_t n = pread(lock.get(), text.data(), text.size(), 0);
  return n > 0 ? "process " + std::string(text.data(), static_cast<size_t>(n)) : "another process";
}

// Opens `folder`. Creates it durably if it is missing.
absl::StatusOr<FileDescriptor> OpenFolder(const std::string& folder) {
  if (mkdir(folder.c_str(), 0700) == 0) {
    RETURN_IF_ERROR(SyncFolder(ParentOf(folder)));
  } else if (errno != EEXIST) {
    return PosixError(folder, "mkdir", errno);
  }
  return OpenExistingFolder(folder);
}

// Locks the file `name` in the folder. Creates the file if it is missing. The lock lasts until the
// descriptor is closed, also if the process dies. FailedPrecondition with the holder's name if
// somebody else has the lock.
absl::StatusOr<FileDescriptor> LockFolder(const FileDescriptor& folder, const std::string& path,
                                          std::string_view name) {
  const std::string lock_path = path + "/" + std::string(name);
  FileDescriptor lock(
      openat(folder.get(), std::string(name).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!lock.valid()) return PosixError(lock_path, "open", errno);
  if (RetryInterrupted([&] { return flock(lock.get(), LOCK_EX | LOCK_NB); }) != 0) {
    if (errno != EWOULDBLOCK) return PosixError(lock_path, "flock", errno);
    return absl::FailedPreconditionError(path + ": in use by " + HolderOf(lock));
  }
  const std::string self = std::to_string(getpid());
  const bool noted =
      ftruncate(lock.get(), 0) == 0 &&
      pwrite(lock.get(), self.data(), self.size(), 0) == static_cast<ssize_t>(self.size());
  if (!noted) return PosixError(lock_path, "write", errno);
  return lock;
}

// The log asks for the free space after every sync, so a measurement is reused: for one millisecond
// for each 32 MiB that are free. A device that writes 2 GB/s fills a sixteenth of them meanwhile.
std::chrono::milliseconds ReuseTimeOf(uint64_t free_bytes) {
  constexpr uint64_t kFreeBytesPerMs = 32 << 20, kMsMax = 100;
  return std::chrono::milliseconds(std::min(free_bytes / kFreeBytesPerMs, kMsMax));
}

absl::Status CheckName(std::string_view name) {
  const bool valid = !name.empty() && name.find_first_of(std::string_view("/\0", 2)) == name.npos &&
                     name != "." && name != ".." && name != PosixDisk::kLockName;
  if (valid) return absl::OkStatus();
  return absl::InvalidArgumentError("'" + std::string(name) + "': not a file name");
}

int OpenFlags(OpenMode mode) {
  switch (mode) {
    case OpenMode::kExisting:
      return O_RDWR | O_CLOEXEC;
    case OpenMode::kCreate:
      return O_RDWR | O_CLOEXEC | O_CREAT | O_EXCL;
    case OpenMode::kOpenOrCreate:
      return O_RDWR | O_CLOEXEC | O_CREAT;
  }
  return O_RDWR | O_CLOEXEC;
}

struct CloseDirectory {
  void operator()(DIR* directory) const { closedir(directory); }
};

}  // namespace

class PosixDisk::Impl {
 public:
  Impl(std::string path, FileDescriptor lock, FileDescriptor folder, Executor* executor)
      : path_(std::move(path)),
        lock_(std::move(lock)),
        folder_(std::make_shared<SyncTarget>(std::move(folder), path_, SyncTarget::Kind::kFolder)),
        readers_(executor),
        threads_(executor) {}
  ~Impl() { SyncThreads::Abandon(folder_.get()); }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  int folder() const { return folder_->fd(); }
  std::string PathOf(std::string_view name) const { return path_ + "/" + std::string(name); }
  const std::string& path() const { return path_; }
  SyncThreads& threads() { return threads_; }
  ReadThreads& readers() { return readers_; }
  void SyncFolder(Done done) { threads_.Sync(folder_, std::move(done)); }
  std::optional<uint64_t> FreeBytes() {
    const auto now = std::chrono::steady_clock::now();
    if (now - measured_at_ < ReuseTimeOf(free_bytes_)) return free_bytes_;
    struct statvfs system = {};
    if (fstatvfs(folder(), &system) != 0) return std::nullopt;
    measured_at_ = now;
    return free_bytes_ = uint64_t{system.f_bavail} * system.f_frsize;
  }

 private:
  const std::string path_;
  const FileDescriptor lock_;
  const std::shared_ptr<SyncTarget> folder_;
  uint64_t free_bytes_ = 0;
  std::chrono::steady_clock::time_point measured_at_;
  ReadThreads readers_;
  SyncThreads threads_;  // last: destroyed, and with it the threads ended, first
};

PosixDisk::PosixDisk(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

PosixDisk::~PosixDisk() = default;

absl::StatusOr<std::unique_ptr<PosixDisk>> PosixDisk::Open(const std::string& folder,
                                                           Executor* executor) {
  ASSIGN_OR_RETURN(FileDescriptor fd, OpenFolder(folder));
  ASSIGN_OR_RETURN(FileDescriptor lock, LockFolder(fd, folder, kLockName));
  return std::unique_ptr<PosixDisk>(
      new PosixDisk(std::make_unique<Impl>(folder, std::move(lock), std::move(fd), executor)));
}

absl::StatusOr<std::unique_ptr<File>> PosixDisk::Open(std::string_view name, OpenMode mode) {
  RETURN_IF_ERROR(CheckName(name));
  FileDescriptor fd(RetryInterrupted(
      [&] { return openat(impl_->folder(), std::string(name).c_str(), OpenFlags(mode), 0600); }));
  if (!fd.valid()) return PosixError(impl_->PathOf(name), "open", errno);
  return std::make_unique<PosixFile>(&impl_->threads(), &impl_->readers(), std::move(fd),
                                     impl_->PathOf(name));
}

absl::Status PosixDisk::Rename(std::string_view from, std::string_view to) {
  RETURN_IF_ERROR(CheckName(from));
  RETURN_IF_ERROR(CheckName(to));
  const int result = renameat(impl_->folder(), std::string(from).c_str(), impl_->folder(),
                              std::string(to).c_str());
  return result == 0 ? absl::OkStatus() : PosixError(impl_->PathOf(from), "rename", errno);
}

absl::Status PosixDisk::Remove(std::string_view name) {
  RETURN_IF_ERROR(CheckName(name));
  const int result = unlinkat(impl_->folder(), std::string(name).c_str(), 0);
  return result == 0 ? absl::OkStatus() : PosixError(impl_->PathOf(name), "unlink", errno);
}

absl::StatusOr<std::vector<std::string>> PosixDisk::List() const {
  // A descriptor of its own: the position in the listing belongs to it.
  FileDescriptor fd(openat(impl_->folder(), ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!fd.valid()) return PosixError(impl_->path(), "open", errno);
  const std::unique_ptr<DIR, CloseDirectory> directory(fdopendir(dup(fd.get())));
  if (directory == nullptr) return PosixError(impl_->path(), "fdopendir", errno);
  std::vector<std::string> names;
  errno = 0;
  while (const dirent* entry = readdir(directory.get())) {
    if (entry->d_type != DT_DIR && entry->d_name != kLockName) names.emplace_back(entry->d_name);
  }
  if (errno != 0) return PosixError(impl_->path(), "readdir", errno);
  std::sort(names.begin(), names.end());
  return names;
}

void PosixDisk::SyncDirectory(Done done) { impl_->SyncFolder(std::move(done)); }

uint64_t PosixDisk::FreeBytes() const { return impl_->FreeBytes().value_or(Disk::FreeBytes()); }

}  // namespace paxosstore::storage
