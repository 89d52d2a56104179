#include "net/system/posix_file_system.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

#include "core/base/status_macros.h"
#include "net/system/read_only_disk.h"
#include "storage/posix/posix_disk.h"
#include "storage/posix/posix_error.h"

namespace paxosstore::net {
namespace {

using storage::FileDescriptor;
using storage::PosixError;
using storage::RetryInterrupted;

static_assert(FileSystem::kLockName == storage::PosixDisk::kLockName);

absl::StatusOr<FileDescriptor> OpenDescriptor(const std::string& path, int flags, mode_t mode = 0) {
  FileDescriptor fd(RetryInterrupted([&] { return open(path.c_str(), flags | O_CLOEXEC, mode); }));
  if (!fd.valid()) return PosixError(path, "open", errno);
  return fd;
}

absl::Status SyncDescriptor(const std::string& path, const FileDescriptor& fd) {
  const int result = RetryInterrupted([&] { return fsync(fd.get()); });
  return result == 0 ? absl::OkStatus() : PosixError(path, "fsync", errno);
}

class PosixSequentialFile : public SequentialFile {
 public:
  PosixSequentialFile(std::string path, FileDescriptor fd)
      : path_(std::move(path)), fd_(std::move(fd)) {}

  // The result grows in steps, because `length` may come from a damaged file and be huge.
  absl::StatusOr<std::string> Read(size_t length) override {
    constexpr size_t kStepBytes = 1 << 20;
    std::string bytes;
    size_t done = 0;
    while (done < length) {
      bytes.resize(done + std::min(length - done, kStepBytes));
      const ssize_t n = RetryInterrupted(
          [&] { return read(fd_.get(), bytes.data() + done, bytes.size() - done); });
      if (n < 0) return PosixError(path_, "read", errno);
      if (n == 0) break;
      done += static_cast<size_t>(n);
    }
    bytes.resize(done);
    return bytes;
  }

  absl::Status Append(std::string_view bytes) override {
    while (!bytes.empty()) {
      const ssize_t n =
          RetryInterrupted([&] { return write(fd_.get(), bytes.data(), bytes.size()); });
      if (n < 0) return PosixError(path_, "write", errno);
      bytes.remove_prefix(static_cast<size_t>(n));
    }
    return absl::OkStatus();
  }

  absl::Status Sync() override { return SyncDescriptor(path_, fd_); }

 private:
  const std::string path_;
  const FileDescriptor fd_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<SequentialFile>> PosixFileSystem::Open(const std::string& path,
                                                                      Access access) {
  const bool is_private = access == Access::kCreatePrivate;
  const int flags =
      access == Access::kRead ? O_RDONLY : O_WRONLY | O_CREAT | (is_private ? O_EXCL : O_TRUNC);
  ASSIGN_OR_RETURN(FileDescriptor fd, OpenDescriptor(path, flags, 0600));
  return std::make_unique<PosixSequentialFile>(path, std::move(fd));
}

absl::StatusOr<FileInfo> PosixFileSystem::Stat(const std::string& path) {
  struct stat info {};
  if (stat(path.c_str(), &info) == 0) {
    return FileInfo{.is_directory = S_ISDIR(info.st_mode),
                    .size = static_cast<uint64_t>(info.st_size),
                    .is_private = (info.st_mode & S_IRWXO) == 0};
  }
  const int error = errno;
  if (error == ENOENT && lstat(path.c_str(), &info) == 0)
    return absl::FailedPreconditionError(path + ": stat: Broken symbolic link");
  return PosixError(path, "stat", error);
}

absl::StatusOr<std::vector<std::string>> PosixFileSystem::List(const std::string& path) {
  std::vector<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(path, error), end; !error && entry != end;
       entry.increment(error)) {
    names.push_back(entry->path().filename().string());
  }
  if (error) return PosixError(path, "list", error.value());
  std::ranges::sort(names);
  return names;
}

absl::Status PosixFileSystem::MakeDirectory(const std::string& path) {
  return mkdir(path.c_str(), 0700) == 0 ? absl::OkStatus() : PosixError(path, "mkdir", errno);
}

absl::Status PosixFileSystem::MakePrivate(const std::string& path) {
  using std::filesystem::perms;
  std::error_code error;
  std::filesystem::permissions(path, perms::group_all | perms::others_all,
                               std::filesystem::perm_options::remove, error);
  return error ? PosixError(path, "chmod", error.value()) : absl::OkStatus();
}

absl::Status PosixFileSystem::Rename(const std::string& from, const std::string& to) {
  const int result = std::rename(from.c_str(), to.c_str());
  return result == 0 ? absl::OkStatus() : PosixError(from, "rename", errno);
}

absl::Status PosixFileSystem::Remove(const std::string& path) {
  return std::remove(path.c_str()) == 0 ? absl::OkStatus() : PosixError(path, "remove", errno);
}

absl::Status PosixFileSystem::SyncDirectory(const std::string& path) {
  ASSIGN_OR_RETURN(const FileDescriptor fd, OpenDescriptor(path, O_RDONLY | O_DIRECTORY));
  return SyncDescriptor(path, fd);
}

std::string PosixFileSystem::Canonical(const std::string& path) {
  std::error_code error;
  const std::filesystem::path absolute = std::filesystem::absolute(path, error);
  if (error) return path;
  const std::filesystem::path resolved = std::filesystem::weakly_canonical(absolute, error);
  std::string result = (error ? absolute.lexically_normal() : resolved).string();
  if (result.size() > 1 && result.back() == '/') result.pop_back();
  return result;
}

absl::StatusOr<std::unique_ptr<Disk>> PosixFileSystem::OpenDisk(const std::string& folder,
                                                                Executor* executor) {
  ASSIGN_OR_RETURN(std::unique_ptr<Disk> disk, storage::PosixDisk::Open(folder, executor));
  return disk;
}

std::unique_ptr<Disk> PosixFileSystem::OpenReadOnlyDisk(const std::string& folder) {
  return std::make_unique<ReadOnlyDisk>(folder);
}

std::optional<int> PosixFileSystem::LockHolder(const std::string& folder) {
  const std::string path = folder + "/" + std::string(kLockName);
  const absl::StatusOr<FileDescriptor> lock = OpenDescriptor(path, O_RDONLY);
  if (!lock.ok() || flock(lock->get(), LOCK_SH | LOCK_NB) == 0) return std::nullopt;
  int process = 0;
  std::ifstream(path) >> process;
  return process;
}

}  // namespace paxosstore::net
