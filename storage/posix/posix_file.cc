#include "storage/posix/posix_file.h"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "core/base/status_macros.h"

namespace paxosstore::storage {
namespace {

// Linux caches a file in pieces (folios) as large as the writes that first filled them, and ext4
// walks through a whole piece at each later write to it and each sync. The log fills its segments
// with zeros, and then writes a few hundred bytes at a time.
constexpr size_t kWrittenAtOnce = 32 << 10;

absl::StatusOr<uint64_t> SizeOf(const SyncTarget& file) {
  struct stat info {};
  if (fstat(file.fd(), &info) != 0) return PosixError(file.path(), "fstat", errno);
  return static_cast<uint64_t>(info.st_size);
}

absl::Status ReadFrom(const SyncTarget& file, uint64_t offset, uint64_t length, std::string* out) {
  // A caller may ask for more than there is: do not make room for that.
  ASSIGN_OR_RETURN(const uint64_t size, SizeOf(file));
  out->resize(offset >= size ? 0 : std::min(length, size - offset));
  size_t done = 0;
  while (done < out->size()) {
    const ssize_t n = RetryInterrupted([&] {
      return pread(file.fd(), out->data() + done, out->size() - done,
                   static_cast<off_t>(offset + done));
    });
    if (n < 0) return PosixError(file.path(), "pread", errno);
    if (n == 0) break;
    done += static_cast<size_t>(n);
  }
  out->resize(done);
  return absl::OkStatus();
}

bool IsInMemory(const SyncTarget& file) {
  struct statfs system {};
  return fstatfs(file.fd(), &system) == 0 && system.f_type == TMPFS_MAGIC;
}

}  // namespace

PosixFile::PosixFile(SyncThreads* threads, ReadThreads* readers, FileDescriptor fd,
                     std::string path)
    : threads_(threads),
      readers_(readers),
      target_(
          std::make_shared<SyncTarget>(std::move(fd), std::move(path), SyncTarget::Kind::kFile)) {}

PosixFile::~PosixFile() { SyncThreads::Abandon(target_.get()); }

absl::Status PosixFile::WriteAt(uint64_t offset, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t n = RetryInterrupted([&] {
      return pwrite(target_->fd(), bytes.data(), std::min(bytes.size(), kWrittenAtOnce),
                    static_cast<off_t>(offset));
    });
    if (n < 0) return PosixError(target_->path(), "pwrite", errno);
    bytes.remove_prefix(static_cast<size_t>(n));
    offset += static_cast<uint64_t>(n);
  }
  return absl::OkStatus();
}

absl::Status PosixFile::ReadAt(uint64_t offset, uint64_t length, std::string* out) const {
  return ReadFrom(*target_, offset, length, out);
}

bool PosixFile::TryReadAt(uint64_t offset, uint64_t length, std::string* out) {
  if (cached_reads_ == CachedReads::kNever) return false;
  out->resize(length);
  const iovec buffer = {out->data(), out->size()};
  const int flags = cached_reads_ == CachedReads::kWithFlag ? RWF_NOWAIT : 0;
  const ssize_t n = preadv2(target_->fd(), &buffer, 1, static_cast<off_t>(offset), flags);
  if (n >= 0) return static_cast<uint64_t>(n) == length;
  if (flags == 0 || (errno != EOPNOTSUPP && errno != ENOSYS)) return false;
  cached_reads_ = IsInMemory(*target_) ? CachedReads::kAlways : CachedReads::kNever;
  return TryReadAt(offset, length, out);
}

void PosixFile::ReadAsync(uint64_t offset, uint64_t length, ReadDone done) {
  const uint64_t number = ++last_read_;
  reads_->emplace(number, std::move(done));
  readers_->Add([file = target_, reads = std::weak_ptr(reads_), number, offset, length]() -> Work {
    absl::StatusOr<std::string> bytes = std::string();
    if (absl::Status read = ReadFrom(*file, offset, length, &*bytes); !read.ok()) bytes = read;
    return [reads, number, bytes = std::move(bytes)]() mutable {
      if (reads.expired()) return;  // The file was closed.
      ReadDone completion = std::move(reads.lock()->extract(number).mapped());
      std::move(completion)(std::move(bytes));
    };
  });
}

absl::StatusOr<uint64_t> PosixFile::Size() const { return SizeOf(*target_); }

absl::Status PosixFile::Truncate(uint64_t size) {
  const int result =
      RetryInterrupted([&] { return ftruncate(target_->fd(), static_cast<off_t>(size)); });
  return result == 0 ? absl::OkStatus() : PosixError(target_->path(), "ftruncate", errno);
}

void PosixFile::Sync(Done done) { threads_->Sync(target_, std::move(done)); }

}  // namespace paxosstore::storage
