// The functions of the C library that take a file descriptor.
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <cstdarg>
#include <cstdlib>

#include "absl/strings/str_cat.h"
#include "sim/lib/posix/call.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

constexpr int64_t kAtPosition = OpenFile::kAtPosition;

Result ReadInto(const char* call, int fd, const iovec* parts, int count, int64_t offset) {
  return PerformOn(call, fd, [&](OpenFile& file) -> Result {
    if (count < 0 || count > IOV_MAX || (offset < 0 && offset != kAtPosition)) return -EINVAL;
    Result total = 0;
    for (const iovec& part : std::span(parts, static_cast<size_t>(count))) {
      const Result read = file.Read({static_cast<char*>(part.iov_base), part.iov_len},
                                    offset == kAtPosition ? offset : offset + total);
      if (read < 0) return total > 0 ? total : read;
      total += read;
    }
    return total;
  });
}

Result WriteFrom(const char* call, int fd, const iovec* parts, int count, int64_t offset) {
  return PerformOn(call, fd, [&](OpenFile& file) -> Result {
    if (count < 0 || count > IOV_MAX || (offset < 0 && offset != kAtPosition)) return -EINVAL;
    std::string bytes;
    for (const iovec& part : std::span(parts, static_cast<size_t>(count))) {
      bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
    }
    return file.Write(bytes, offset);
  });
}

// Performs a call whose successful result is 0.
int Command(const char* call, int fd, absl::FunctionRef<Result(OpenFile&)> effect) {
  return static_cast<int>(PerformOn(call, fd, effect));
}

// A machine has one process, and record locks exclude only other processes. So they never conflict.
Result LockRecords(const OpenFile& file, int command, struct flock* lock) {
  if (command == F_GETLK) return lock->l_type = F_UNLCK, 0;
  if (lock->l_type == F_RDLCK) return file.readable() ? 0 : -EBADF;
  if (lock->l_type == F_WRLCK) return file.writable() ? 0 : -EBADF;
  return lock->l_type == F_UNLCK ? 0 : -EINVAL;
}

}  // namespace

LIBC(int, close, int fd) {
  if (!IsSimulated(fd)) return REAL(close)(fd);
  return Command("close", fd, [fd](OpenFile&) { return FileSystem::Of(*Caller()).Close(fd); });
}

LIBC(int, dup, int fd) {
  if (!IsSimulated(fd)) return REAL(dup)(fd);
  return static_cast<int>(ToLibc(FileSystem::Of(*Caller()).Duplicate(fd)));
}

LIBC(ssize_t, read, int fd, void* out, size_t size) {
  if (!IsSimulated(fd)) return REAL(read)(fd, out, size);
  const iovec part{out, size};
  return ReadInto("read", fd, &part, 1, kAtPosition);
}

LIBC(ssize_t, pread, int fd, void* out, size_t size, off_t offset) {
  if (!IsSimulated(fd)) return REAL(pread)(fd, out, size, offset);
  const iovec part{out, size};
  return ReadInto("pread", fd, &part, 1, offset);
}
LIBC_ALIAS(pread64, pread);

LIBC(ssize_t, __read_chk, int fd, void* out, size_t size, size_t room) {
  if (size > room || !IsSimulated(fd)) return REAL(__read_chk)(fd, out, size, room);
  return paxsim_read(fd, out, size);
}

LIBC(ssize_t, __pread_chk, int fd, void* out, size_t size, off_t offset, size_t room) {
  if (size > room || !IsSimulated(fd)) return REAL(__pread_chk)(fd, out, size, offset, room);
  return paxsim_pread(fd, out, size, offset);
}
LIBC_ALIAS(__pread64_chk, __pread_chk);

LIBC(ssize_t, readv, int fd, const iovec* parts, int count) {
  if (!IsSimulated(fd)) return REAL(readv)(fd, parts, count);
  return ReadInto("readv", fd, parts, count, kAtPosition);
}

LIBC(ssize_t, preadv, int fd, const iovec* parts, int count, off_t offset) {
  if (!IsSimulated(fd)) return REAL(preadv)(fd, parts, count, offset);
  return ReadInto("preadv", fd, parts, count, offset);
}
LIBC_ALIAS(preadv64, preadv);

LIBC(ssize_t, write, int fd, const void* bytes, size_t size) {
  if (!IsSimulated(fd)) return REAL(write)(fd, bytes, size);
  const iovec part{const_cast<void*>(bytes), size};
  return WriteFrom("write", fd, &part, 1, kAtPosition);
}

LIBC(ssize_t, pwrite, int fd, const void* bytes, size_t size, off_t offset) {
  if (!IsSimulated(fd)) return REAL(pwrite)(fd, bytes, size, offset);
  const iovec part{const_cast<void*>(bytes), size};
  return WriteFrom("pwrite", fd, &part, 1, offset);
}
LIBC_ALIAS(pwrite64, pwrite);

LIBC(ssize_t, writev, int fd, const iovec* parts, int count) {
  if (!IsSimulated(fd)) return REAL(writev)(fd, parts, count);
  return WriteFrom("writev", fd, parts, count, kAtPosition);
}

LIBC(ssize_t, pwritev, int fd, const iovec* parts, int count, off_t offset) {
  if (!IsSimulated(fd)) return REAL(pwritev)(fd, parts, count, offset);
  return WriteFrom("pwritev", fd, parts, count, offset);
}
LIBC_ALIAS(pwritev64, pwritev);

LIBC(off_t, lseek, int fd, off_t offset, int whence) {
  if (!IsSimulated(fd)) return REAL(lseek)(fd, offset, whence);
  return PerformOn("lseek", fd, [&](OpenFile& file) { return file.Seek(offset, whence); });
}
LIBC_ALIAS(lseek64, lseek);

LIBC(int, fsync, int fd) {
  if (!IsSimulated(fd)) return REAL(fsync)(fd);
  return Command("fsync", fd, [](OpenFile& file) { return file.Sync(); });
}

LIBC(int, fdatasync, int fd) {
  if (!IsSimulated(fd)) return REAL(fdatasync)(fd);
  return Command("fdatasync", fd, [](OpenFile& file) { return file.Sync(); });
}

// This call promises nothing about a power cut.
LIBC(int, sync_file_range, int fd, off_t offset, off_t length, unsigned flags) {
  if (!IsSimulated(fd)) return REAL(sync_file_range)(fd, offset, length, flags);
  return Command("sync_file_range", fd, [](OpenFile&) { return 0; });
}

LIBC(int, ftruncate, int fd, off_t size) {
  if (!IsSimulated(fd)) return REAL(ftruncate)(fd, size);
  return Command("ftruncate", fd, [&](OpenFile& file) { return file.Truncate(size); });
}
LIBC_ALIAS(ftruncate64, ftruncate);

LIBC(int, fallocate, int fd, int mode, off_t offset, off_t length) {
  if (!IsSimulated(fd)) return REAL(fallocate)(fd, mode, offset, length);
  if ((mode & ~FALLOC_FL_KEEP_SIZE) != 0) {
    Refuse("fallocate with a mode other than FALLOC_FL_KEEP_SIZE", "write zeros instead");
  }
  return Command("fallocate", fd,
                 [&](OpenFile& file) { return file.Allocate(offset, length, mode != 0); });
}
LIBC_ALIAS(fallocate64, fallocate);

LIBC(int, posix_fallocate, int fd, off_t offset, off_t length) {
  if (!IsSimulated(fd)) return REAL(posix_fallocate)(fd, offset, length);
  return paxsim_fallocate(fd, 0, offset, length) == 0 ? 0 : errno;
}
LIBC_ALIAS(posix_fallocate64, posix_fallocate);

LIBC(int, posix_fadvise, int fd, off_t offset, off_t length, int advice) {
  return IsSimulated(fd) ? 0 : REAL(posix_fadvise)(fd, offset, length, advice);
}
LIBC_ALIAS(posix_fadvise64, posix_fadvise);

LIBC(int, fstat, int fd, struct stat* out) {
  if (!IsSimulated(fd)) return REAL(fstat)(fd, out);
  return Command("fstat", fd, [&](OpenFile& file) { return file.inode().Stat(*Caller(), out), 0; });
}
LIBC_ALIAS(fstat64, fstat);

// Simulated files have no permissions and no owners.
LIBC(int, fchmod, int fd, mode_t mode) {
  if (!IsSimulated(fd)) return REAL(fchmod)(fd, mode);
  return Command("fchmod", fd, [](OpenFile&) { return 0; });
}

LIBC(int, fchown, int fd, uid_t user, gid_t group) {
  if (!IsSimulated(fd)) return REAL(fchown)(fd, user, group);
  return Command("fchown", fd, [](OpenFile&) { return 0; });
}

LIBC(int, flock, int fd, int operation) {
  if (!IsSimulated(fd)) return REAL(flock)(fd, operation);
  return Command("flock", fd, [&](OpenFile& file) { return file.Flock(operation); });
}

LIBC(int, fcntl, int fd, int command, ...) {
  va_list rest;
  va_start(rest, command);
  void* const argument = va_arg(rest, void*);  // The C library reads it for every command too.
  va_end(rest);
  if (!IsSimulated(fd)) return REAL(fcntl)(fd, command, argument);
  if (command == F_DUPFD || command == F_DUPFD_CLOEXEC) return paxsim_dup(fd);
  return Command("fcntl", fd, [&](OpenFile& file) -> Result {
    switch (command) {
      case F_GETFD:
        return (file.flags() & O_CLOEXEC) != 0 ? FD_CLOEXEC : 0;
      case F_SETFD:
        return 0;
      case F_GETFL:
        return file.flags() & ~(O_CREAT | O_EXCL | O_TRUNC | O_CLOEXEC);
      case F_SETFL:
        return file.set_appends((reinterpret_cast<intptr_t>(argument) & O_APPEND) != 0), 0;
      case F_GETLK:
      case F_SETLK:
      case F_SETLKW:
        return LockRecords(file, command, static_cast<struct flock*>(argument));
      default:
        Refuse(absl::StrCat("fcntl with the command ", command), "for a lock use F_SETLK or flock");
    }
  });
}
LIBC_ALIAS(fcntl64, fcntl);

LIBC(int, ioctl, int fd, unsigned long request, void* argument) {
  if (!IsSimulated(fd)) return REAL(ioctl)(fd, request, argument);
  // std::ifstream asks how much it can read.
  if (request != FIONREAD)
    Refuse("ioctl on a simulated file", "turn off the feature that needs it");
  return Command("ioctl", fd, [&](OpenFile& file) {
    struct stat status;
    file.inode().Stat(*Caller(), &status);
    const int64_t rest = status.st_size - file.Seek(0, SEEK_CUR);
    *static_cast<int*>(argument) = static_cast<int>(std::clamp<int64_t>(rest, 0, INT_MAX));
    return 0;
  });
}

}  // namespace paxsim::posix
