// The functions of the C library that a simulated process must not call, because they would make
// its run depend on the real machine.
#include <fcntl.h>
#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "absl/strings/str_cat.h"
#include "sim/lib/posix/call.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

constexpr char kUseFibers[] = "give the work to Process::Spawn, which runs it on a fiber";
constexpr char kUseNodes[] = "make the other program a node of the simulation";
constexpr char kUseStreams[] = "use Process::streams, Node::Send or Node::Call for the network";
constexpr char kUseWaits[] = "wait with Process::WaitUntil or Process::Sleep";
constexpr char kUseTimers[] = "use Process::After";
constexpr char kUseMutexes[] = "use an untimed lock, or a mutex and a condition variable";
constexpr char kUseFiles[] = "use open, read, write and fsync on files below paxsim::PathOf(node)";
constexpr char kNotOnDisk[] =
    "sim/lib/posix/README.md lists the calls that the simulated disk supports";

bool IsSimulatedFile(long descriptor) { return IsSimulated(static_cast<int>(descriptor)); }

bool IsSimulatedPath(const char* call, long folder, long path, Access access) {
  return Resolve(call, static_cast<int>(folder), reinterpret_cast<const char*>(path), access)
             .has_value() ||
         (path == 0 && IsSimulatedFile(folder));
}

}  // namespace

// Defines `name` so that it fails the run if `condition` is true. All these functions have at most
// six arguments, which are integers or pointers and so are passed in the same registers as longs.
#define REFUSE_IF(name, condition, advice)                           \
  LIBC(long, name, long a, long b, long c, long d, long e, long f) { \
    if (condition) Refuse(#name, advice);                            \
    return REAL(name)(a, b, c, d, e, f);                             \
  }                                                                  \
  static_assert(true)
#define REFUSE(name, advice) REFUSE_IF(name, Caller() != nullptr, advice)
#define REFUSE_ON_FILE(name, condition) REFUSE_IF(name, condition, kNotOnDisk)
#define REFUSE_ON_PATH(name, folder, path, access) \
  REFUSE_IF(name, IsSimulatedPath(#name, folder, path, Access::access), kNotOnDisk)

REFUSE(pthread_create, kUseFibers);
REFUSE(thrd_create, kUseFibers);

REFUSE(fork, kUseNodes);
// A function that calls vfork must not return in the child, so its replacement forks.
LIBC_ALIAS(vfork, fork);
REFUSE(execv, kUseNodes);
REFUSE(execve, kUseNodes);
REFUSE(execvp, kUseNodes);
REFUSE(execvpe, kUseNodes);
REFUSE(posix_spawn, kUseNodes);
REFUSE(posix_spawnp, kUseNodes);
REFUSE(system, kUseNodes);
REFUSE(popen, kUseNodes);

REFUSE(socket, kUseStreams);
REFUSE(socketpair, kUseStreams);
REFUSE(connect, kUseStreams);
REFUSE(accept, kUseStreams);
REFUSE(accept4, kUseStreams);
REFUSE(getaddrinfo, kUseStreams);
REFUSE(gethostbyname, kUseStreams);

REFUSE(poll, kUseWaits);
REFUSE(__poll_chk, kUseWaits);
REFUSE(ppoll, kUseWaits);
REFUSE(select, kUseWaits);
REFUSE(pselect, kUseWaits);
REFUSE(epoll_create, kUseWaits);
REFUSE(epoll_create1, kUseWaits);
REFUSE(epoll_wait, kUseWaits);
REFUSE(epoll_pwait, kUseWaits);
REFUSE(eventfd, kUseWaits);
REFUSE(pause, kUseWaits);

REFUSE(alarm, kUseTimers);
REFUSE(setitimer, kUseTimers);
REFUSE(timer_create, kUseTimers);
REFUSE(timerfd_create, kUseTimers);

REFUSE(sem_wait, kUseMutexes);
REFUSE(sem_timedwait, kUseMutexes);
REFUSE(sem_clockwait, kUseMutexes);
REFUSE(pthread_barrier_wait, kUseMutexes);
REFUSE(pthread_spin_lock, kUseMutexes);
REFUSE(pthread_rwlock_timedrdlock, kUseMutexes);
REFUSE(pthread_rwlock_timedwrlock, kUseMutexes);
REFUSE(pthread_rwlock_clockrdlock, kUseMutexes);
REFUSE(pthread_rwlock_clockwrlock, kUseMutexes);
REFUSE(mtx_lock, kUseMutexes);

REFUSE(sync, kUseFiles);
REFUSE(syncfs, kUseFiles);
REFUSE(mkstemp, kUseFiles);
LIBC_ALIAS(mkstemp64, mkstemp);
REFUSE(mkostemp, kUseFiles);
LIBC_ALIAS(mkostemp64, mkostemp);
REFUSE(mkdtemp, kUseFiles);
REFUSE(tmpfile, kUseFiles);
LIBC_ALIAS(tmpfile64, tmpfile);
REFUSE(freopen, kUseFiles);
LIBC_ALIAS(freopen64, freopen);
REFUSE(shm_open, kUseFiles);
REFUSE(aio_read, kUseFiles);
LIBC_ALIAS(aio_read64, aio_read);
REFUSE(aio_write, kUseFiles);
LIBC_ALIAS(aio_write64, aio_write);

REFUSE_ON_FILE(dup2, IsSimulatedFile(a) || IsSimulatedFile(b));
REFUSE_ON_FILE(dup3, IsSimulatedFile(a) || IsSimulatedFile(b));
REFUSE_ON_FILE(sendfile, IsSimulatedFile(a) || IsSimulatedFile(b));
LIBC_ALIAS(sendfile64, sendfile);
REFUSE_ON_FILE(copy_file_range, IsSimulatedFile(a) || IsSimulatedFile(c));
REFUSE_ON_FILE(splice, IsSimulatedFile(a) || IsSimulatedFile(c));
REFUSE_ON_FILE(preadv2, IsSimulatedFile(a));
LIBC_ALIAS(preadv64v2, preadv2);
REFUSE_ON_FILE(pwritev2, IsSimulatedFile(a));
LIBC_ALIAS(pwritev64v2, pwritev2);
REFUSE_ON_FILE(lockf, IsSimulatedFile(a));
LIBC_ALIAS(lockf64, lockf);
REFUSE_ON_FILE(fstatfs, IsSimulatedFile(a));
LIBC_ALIAS(fstatfs64, fstatfs);
REFUSE_ON_FILE(fstatvfs, IsSimulatedFile(a));
LIBC_ALIAS(fstatvfs64, fstatvfs);
REFUSE_ON_FILE(fchdir, IsSimulatedFile(a));
REFUSE_ON_FILE(futimens, IsSimulatedFile(a));
REFUSE_ON_FILE(fgetxattr, IsSimulatedFile(a));
REFUSE_ON_FILE(fsetxattr, IsSimulatedFile(a));
REFUSE_ON_FILE(getdents64, IsSimulatedFile(a));
REFUSE_ON_FILE(vdprintf, IsSimulatedFile(a));

REFUSE_ON_PATH(link, AT_FDCWD, b, kWrites);
REFUSE_ON_PATH(linkat, c, d, kWrites);
REFUSE_ON_PATH(symlink, AT_FDCWD, b, kWrites);
REFUSE_ON_PATH(symlinkat, b, c, kWrites);
REFUSE_ON_PATH(mkfifo, AT_FDCWD, a, kWrites);
REFUSE_ON_PATH(mknod, AT_FDCWD, a, kWrites);
REFUSE_ON_PATH(chown, AT_FDCWD, a, kWrites);
REFUSE_ON_PATH(fchmodat, a, b, kWrites);
REFUSE_ON_PATH(utime, AT_FDCWD, a, kWrites);
REFUSE_ON_PATH(utimes, AT_FDCWD, a, kWrites);
REFUSE_ON_PATH(utimensat, a, b, kWrites);
REFUSE_ON_PATH(setxattr, AT_FDCWD, a, kWrites);
REFUSE_ON_PATH(getxattr, AT_FDCWD, a, kReads);
REFUSE_ON_PATH(chdir, AT_FDCWD, a, kReads);
REFUSE_ON_PATH(statx, a, b, kReads);
REFUSE_ON_PATH(statfs, AT_FDCWD, a, kReads);
LIBC_ALIAS(statfs64, statfs);
REFUSE_ON_PATH(statvfs, AT_FDCWD, a, kReads);
LIBC_ALIAS(statvfs64, statvfs);
REFUSE_ON_PATH(scandir, AT_FDCWD, a, kReads);
LIBC_ALIAS(scandir64, scandir);
REFUSE_ON_PATH(glob, AT_FDCWD, a, kReads);
LIBC_ALIAS(glob64, glob);
REFUSE_ON_PATH(nftw, AT_FDCWD, a, kReads);
LIBC_ALIAS(nftw64, nftw);
REFUSE_ON_PATH(inotify_add_watch, AT_FDCWD, b, kReads);

// Only the system calls of memory allocators and of uncontended locks are harmless.
LIBC(long, syscall, long number, long a, long b, long c, long d, long e, long f) {
  if (Caller() == nullptr) return REAL(syscall)(number, a, b, c, d, e, f);
  switch (number) {
    case SYS_getpid:
    case SYS_gettid:
      return ::getpid();
    case SYS_getrandom:
      return FillRandomly(*Caller(), {reinterpret_cast<char*>(a), static_cast<size_t>(b)}), b;
    case SYS_futex:
      if ((b & FUTEX_CMD_MASK) != FUTEX_WAKE) Refuse("waiting for a futex", kUseMutexes);
      break;
    case SYS_mmap:
      if ((d & MAP_ANONYMOUS) == 0) Refuse("syscall(SYS_mmap) of a file", "call mmap instead");
      break;
    case SYS_munmap:
    case SYS_mprotect:
    case SYS_madvise:
      break;
    default:
      Refuse(absl::StrCat("syscall(", number, ")"), "call a function of the C library instead");
  }
  return REAL(syscall)(number, a, b, c, d, e, f);
}

#undef REFUSE_ON_PATH
#undef REFUSE_ON_FILE
#undef REFUSE
#undef REFUSE_IF

}  // namespace paxsim::posix
