// The functions of the C library that take a path.
#include <fcntl.h>
#include <paxsim/posix.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstdarg>
#include <cstring>

#include "sim/lib/posix/call.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

// Performs `effect` if `path` is simulated, and otherwise calls `real`.
int AtPath(const char* call, int folder, const char* path, Access access,
           absl::FunctionRef<int()> real,
           absl::FunctionRef<Result(FileSystem&, const std::string&)> effect) {
  const std::optional<std::string> name = Resolve(call, folder, path, access);
  if (!name.has_value()) return real();
  return static_cast<int>(
      Perform(call, *name, [&](FileSystem& files) { return effect(files, *name); }));
}

int OpenAt(int folder, const char* path, int flags, absl::FunctionRef<int()> real) {
  if (Caller() != nullptr && IsRandomDevice(path)) {
    return static_cast<int>(
        Perform("open", path, [&](FileSystem& files) { return files.OpenRandomDevice(flags); }));
  }
  const bool writes = (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) != O_RDONLY;
  return AtPath("open", folder, path, writes ? Access::kWrites : Access::kReads, real,
                [&](FileSystem& files, const std::string& name) {
                  if ((flags & O_TMPFILE) == O_TMPFILE || (flags & O_PATH) != 0) {
                    Refuse("open with O_TMPFILE or O_PATH", "open a named file instead");
                  }
                  return files.Open(name, flags);
                });
}

mode_t ModeOf(int flags, va_list rest) {
  return (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0;
}

Result Exists(FileSystem& files, const std::string& name) {
  struct stat status;
  return files.Stat(name, &status);
}

int StatAt(int folder, const char* path, struct stat* out, absl::FunctionRef<int()> real) {
  return AtPath(
      "stat", folder, path, Access::kReads, real,
      [out](FileSystem& files, const std::string& name) { return files.Stat(name, out); });
}

int RenameAt(int from_folder, const char* from, int to_folder, const char* to, unsigned flags,
             absl::FunctionRef<int()> real) {
  const auto source = Resolve("rename", from_folder, from, Access::kWrites);
  const auto target = Resolve("rename", to_folder, to, Access::kWrites);
  if (!source.has_value() || !target.has_value()) return real();
  if (flags > RENAME_NOREPLACE) Refuse("renameat2 with these flags", "use rename instead");
  return static_cast<int>(Perform("rename", *source + " to " + *target, [&](FileSystem& files) {
    const bool collides = flags != 0 && Exists(files, *source) == 0 && Exists(files, *target) == 0;
    return collides ? -EEXIST : files.Rename(*source, *target);
  }));
}

Result UnlinkFile(FileSystem& files, const std::string& name) { return files.Unlink(name); }
Result MakeFolder(FileSystem& files, const std::string& name) { return files.MakeFolder(name); }
Result RemoveFolder(FileSystem& files, const std::string& name) { return files.RemoveFolder(name); }

}  // namespace

LIBC(int, open, const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = ModeOf(flags, rest);
  va_end(rest);
  return OpenAt(AT_FDCWD, path, flags, [&] { return REAL(open)(path, flags, mode); });
}
LIBC_ALIAS(open64, open);

LIBC(int, openat, int folder, const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = ModeOf(flags, rest);
  va_end(rest);
  return OpenAt(folder, path, flags, [&] { return REAL(openat)(folder, path, flags, mode); });
}
LIBC_ALIAS(openat64, openat);

LIBC(int, __open_2, const char* path, int flags) {
  return OpenAt(AT_FDCWD, path, flags, [&] { return REAL(__open_2)(path, flags); });
}
LIBC_ALIAS(__open64_2, __open_2);

LIBC(int, __openat_2, int folder, const char* path, int flags) {
  return OpenAt(folder, path, flags, [&] { return REAL(__openat_2)(folder, path, flags); });
}
LIBC_ALIAS(__openat64_2, __openat_2);

LIBC(int, creat, const char* path, mode_t mode) {
  return paxsim_open(path, O_WRONLY | O_CREAT | O_TRUNC, mode);
}
LIBC_ALIAS(creat64, creat);

LIBC(int, stat, const char* path, struct stat* out) {
  return StatAt(AT_FDCWD, path, out, [&] { return REAL(stat)(path, out); });
}
LIBC_ALIAS(stat64, stat);

LIBC(int, lstat, const char* path, struct stat* out) {
  return StatAt(AT_FDCWD, path, out, [&] { return REAL(lstat)(path, out); });
}
LIBC_ALIAS(lstat64, lstat);

LIBC(int, fstatat, int folder, const char* path, struct stat* out, int flags) {
  if (IsSimulated(folder) && (flags & AT_EMPTY_PATH) != 0 && *path == '\0')
    return ::fstat(folder, out);
  return StatAt(folder, path, out, [&] { return REAL(fstatat)(folder, path, out, flags); });
}
LIBC_ALIAS(fstatat64, fstatat);

LIBC(int, access, const char* path, int mode) {
  return AtPath(
      "access", AT_FDCWD, path, Access::kReads, [&] { return REAL(access)(path, mode); }, Exists);
}

LIBC(int, faccessat, int folder, const char* path, int mode, int flags) {
  const auto real = [&] { return REAL(faccessat)(folder, path, mode, flags); };
  return AtPath("access", folder, path, Access::kReads, real, Exists);
}

LIBC(int, chmod, const char* path, mode_t mode) {
  return AtPath(
      "chmod", AT_FDCWD, path, Access::kWrites, [&] { return REAL(chmod)(path, mode); }, Exists);
}

LIBC(int, truncate, const char* path, off_t size) {
  const auto real = [&] { return REAL(truncate)(path, size); };
  return AtPath(
      "truncate", AT_FDCWD, path, Access::kWrites, real,
      [&](FileSystem& files, const std::string& name) { return files.Truncate(name, size); });
}
LIBC_ALIAS(truncate64, truncate);

LIBC(int, rename, const char* from, const char* to) {
  return RenameAt(AT_FDCWD, from, AT_FDCWD, to, 0, [&] { return REAL(rename)(from, to); });
}

LIBC(int, renameat, int from_folder, const char* from, int to_folder, const char* to) {
  const auto real = [&] { return REAL(renameat)(from_folder, from, to_folder, to); };
  return RenameAt(from_folder, from, to_folder, to, 0, real);
}

LIBC(int, renameat2, int from_folder, const char* from, int to_folder, const char* to,
     unsigned flags) {
  const auto real = [&] { return REAL(renameat2)(from_folder, from, to_folder, to, flags); };
  return RenameAt(from_folder, from, to_folder, to, flags, real);
}

LIBC(int, unlink, const char* path) {
  return AtPath(
      "unlink", AT_FDCWD, path, Access::kWrites, [&] { return REAL(unlink)(path); }, UnlinkFile);
}

LIBC(int, unlinkat, int folder, const char* path, int flags) {
  const auto real = [&] { return REAL(unlinkat)(folder, path, flags); };
  if ((flags & AT_REMOVEDIR) != 0)
    return AtPath("rmdir", folder, path, Access::kWrites, real, RemoveFolder);
  return AtPath("unlink", folder, path, Access::kWrites, real, UnlinkFile);
}

LIBC(int, remove, const char* path) {
  const auto real = [&] { return REAL(remove)(path); };
  return AtPath("remove", AT_FDCWD, path, Access::kWrites, real,
                [](FileSystem& files, const std::string& name) {
                  const Result unlinked = files.Unlink(name);
                  return unlinked == -EISDIR ? files.RemoveFolder(name) : unlinked;
                });
}

LIBC(int, mkdir, const char* path, mode_t mode) {
  return AtPath(
      "mkdir", AT_FDCWD, path, Access::kWrites, [&] { return REAL(mkdir)(path, mode); },
      MakeFolder);
}

LIBC(int, mkdirat, int folder, const char* path, mode_t mode) {
  const auto real = [&] { return REAL(mkdirat)(folder, path, mode); };
  return AtPath("mkdir", folder, path, Access::kWrites, real, MakeFolder);
}

LIBC(int, rmdir, const char* path) {
  return AtPath(
      "rmdir", AT_FDCWD, path, Access::kWrites, [&] { return REAL(rmdir)(path); }, RemoveFolder);
}

// The simulated disk has no symbolic links.
LIBC(ssize_t, readlink, const char* path, char* out, size_t size) {
  const auto real = [&] { return static_cast<int>(REAL(readlink)(path, out, size)); };
  return AtPath("readlink", AT_FDCWD, path, Access::kReads, real,
                [](FileSystem& files, const std::string& name) {
                  const Result found = Exists(files, name);
                  return found < 0 ? found : -EINVAL;
                });
}

LIBC(char*, realpath, const char* path, char* out) {
  const std::optional<std::string> name = Resolve("realpath", AT_FDCWD, path, Access::kReads);
  if (!name.has_value()) return REAL(realpath)(path, out);
  if (paxsim_access(path, F_OK) != 0) return nullptr;
  std::string whole = PathOf(*Caller()) + "/" + *name;
  if (whole.ends_with('/')) whole.pop_back();
  if (whole.size() >= PATH_MAX) return errno = ENAMETOOLONG, nullptr;
  return out == nullptr ? strdup(whole.c_str()) : std::strcpy(out, whole.c_str());
}

LIBC(char*, __realpath_chk, const char* path, char* out, size_t room) {
  return room < PATH_MAX ? REAL(__realpath_chk)(path, out, room) : paxsim_realpath(path, out);
}

}  // namespace paxsim::posix
