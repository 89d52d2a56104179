#include "net/system/read_only_disk.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "storage/posix/posix_disk.h"
#include "storage/posix/posix_error.h"

namespace paxosstore::net {
namespace {

using storage::FileDescriptor;
using storage::PosixError;

absl::Status Refusal(std::string_view path) {
  return absl::PermissionDeniedError(std::string(path) + ": is opened read-only");
}

// Only a file's owner may use O_NOATIME, so this falls back to a plain open.
FileDescriptor OpenToRead(const std::string& path, int flags) {
  flags |= O_RDONLY | O_CLOEXEC;
  FileDescriptor quiet(open(path.c_str(), flags | O_NOATIME));
  if (quiet.valid() || errno != EPERM) return quiet;
  return FileDescriptor(open(path.c_str(), flags));
}

class ReadOnlyFile : public File {
 public:
  ReadOnlyFile(std::string path, FileDescriptor fd) : path_(std::move(path)), fd_(std::move(fd)) {}

  absl::Status WriteAt(uint64_t, std::string_view) override { return Refusal(path_); }
  absl::Status Truncate(uint64_t) override { return Refusal(path_); }
  void Sync(Done) override {}
  void ReadAsync(uint64_t, uint64_t, ReadDone) override {
    CHECK_MSG(false, "a read-only disk has no executor");
  }

  absl::Status ReadAt(uint64_t offset, uint64_t length, std::string* out) const override {
    ASSIGN_OR_RETURN(const uint64_t size, Size());
    out->resize(offset >= size ? 0 : std::min(length, size - offset));
    size_t done = 0;
    while (done < out->size()) {
      const ssize_t n = storage::RetryInterrupted([&] {
        return pread(fd_.get(), out->data() + done, out->size() - done,
                     static_cast<off_t>(offset + done));
      });
      if (n < 0) return PosixError(path_, "pread", errno);
      if (n == 0) break;
      done += static_cast<size_t>(n);
    }
    out->resize(done);
    return absl::OkStatus();
  }

  absl::StatusOr<uint64_t> Size() const override {
    struct stat info {};
    if (fstat(fd_.get(), &info) != 0) return PosixError(path_, "fstat", errno);
    return static_cast<uint64_t>(info.st_size);
  }

 private:
  const std::string path_;
  const FileDescriptor fd_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<File>> ReadOnlyDisk::Open(std::string_view name, OpenMode mode) {
  const std::string path = path_ + "/" + std::string(name);
  if (mode == OpenMode::kCreate) return Refusal(path);
  FileDescriptor fd = OpenToRead(path, 0);
  if (fd.valid()) return std::make_unique<ReadOnlyFile>(path, std::move(fd));
  if (errno == ENOENT && mode == OpenMode::kOpenOrCreate) return Refusal(path);
  return PosixError(path, "open", errno);
}

absl::Status ReadOnlyDisk::Rename(std::string_view from, std::string_view) {
  return Refusal(path_ + "/" + std::string(from));
}

absl::Status ReadOnlyDisk::Remove(std::string_view name) {
  return Refusal(path_ + "/" + std::string(name));
}

absl::StatusOr<std::vector<std::string>> ReadOnlyDisk::List() const {
  FileDescriptor fd = OpenToRead(path_, O_DIRECTORY);
  if (!fd.valid()) return PosixError(path_, "open", errno);
  const std::unique_ptr<DIR, int (*)(DIR*)> listing(fdopendir(dup(fd.get())), closedir);
  if (listing == nullptr) return PosixError(path_, "fdopendir", errno);
  std::vector<std::string> names;
  errno = 0;
  while (const dirent* entry = readdir(listing.get())) {
    const std::string_view name = entry->d_name;
    if (entry->d_type != DT_DIR && name != storage::PosixDisk::kLockName) names.emplace_back(name);
  }
  if (errno != 0) return PosixError(path_, "readdir", errno);
  std::sort(names.begin(), names.end());
  return names;
}

void ReadOnlyDisk::SyncDirectory(Done) {}

}  // namespace paxosstore::net
