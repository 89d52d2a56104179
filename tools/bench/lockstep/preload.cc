// This library is preloaded into an unchanged paxosstored, so that the node runs only when the
// driver (cluster.py) lets it. README.md lists what the library replaces, and why.
//
// REQUIRES: the node has one event loop, which runs on the main thread and sleeps in epoll_wait.
#include <dlfcn.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <unistd.h>
#include <valgrind/callgrind.h>

#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>

namespace {

constexpr int64_t kSecond = 1'000'000'000;
constexpr int64_t kNever = INT64_MAX;
constexpr int64_t kUnixSecondsAtStart = 1'800'000'000;
constexpr int kDriverSocket = STDIN_FILENO;
constexpr int kSendBufferBytes = 200'000;  // Linux allows this size by default.
constexpr uint64_t kFreeDiskBytes = uint64_t{100} << 30;
constexpr uint64_t kWakeUpsMax = 1 << 16;

// The driver sends this command, and the node replies with its number of delayed wake-ups.
struct Command {
  enum : int64_t { kRun, kWakeThread, kStartCounting, kDumpCounts, kLogTotals } kind;
  int64_t now;
};

// The event loop wanted to wake another thread by calling `function(object)`.
struct WakeUp {
  int (*function)(void*);
  void* object;
};

int64_t now = kSecond;
int timer_fd = -1;
int64_t timer_due = kNever;
WakeUp wake_ups[kWakeUpsMax];
uint64_t wake_ups_delayed = 0, wake_ups_done = 0;
pthread_t main_thread;

[[gnu::constructor]] void Initialize() {
  main_thread = pthread_self();
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0);  // Huge pages would blur the size of the resident set.
}

int Wake(void* function, void* object) {
  const WakeUp wake_up{reinterpret_cast<int (*)(void*)>(function), object};
  if (pthread_self() != main_thread) return wake_up.function(object);
  if (wake_ups_delayed - wake_ups_done == kWakeUpsMax) abort();
  wake_ups[wake_ups_delayed++ % kWakeUpsMax] = wake_up;
  return 0;
}

// callgrind.py ignores the cost of functions whose names contain "Uncounted".
[[gnu::noinline]] bool UncountedHasEvents(int epoll_fd) {
  if (timer_due <= now) {
    timer_due = kNever;
    eventfd_write(timer_fd, 1);
  }
  pollfd events{epoll_fd, POLLIN, 0};
  return poll(&events, 1, 0) > 0;
}

// Serves the driver until it lets the event loop run (true), or lets another thread wake (false).
[[gnu::noinline]] bool UncountedAwaitTurn() {
  for (;;) {
    const uint64_t reply = wake_ups_delayed - wake_ups_done;
    Command command;
    if (write(kDriverSocket, &reply, sizeof(reply)) != sizeof(reply)) _exit(1);
    if (read(kDriverSocket, &command, sizeof(command)) != sizeof(command)) _exit(1);
    if (command.now > now) now = command.now;
    if (command.kind == Command::kStartCounting) {
      CALLGRIND_START_INSTRUMENTATION;
      CALLGRIND_ZERO_STATS;
    } else if (command.kind == Command::kDumpCounts) {
      CALLGRIND_DUMP_STATS;
    } else if (command.kind == Command::kLogTotals) {
      VALGRIND_MONITOR_COMMAND("status internal");
    } else {
      return command.kind == Command::kRun;
    }
  }
}

// A TCP port becomes a Unix socket of that name in the working directory, which all nodes share.
int CallWithPath(int call, int fd, const sockaddr* address) {
  sockaddr_un path{AF_UNIX, {}};
  snprintf(path.sun_path, sizeof(path.sun_path), "%d",
           ntohs(reinterpret_cast<const sockaddr_in*>(address)->sin_port));
  return syscall(call, fd, &path, sizeof(path));
}

int ReportLoopback(sockaddr* address, socklen_t* size) {
  const sockaddr_in loopback{AF_INET, htons(1), {htonl(INADDR_LOOPBACK)}, {}};
  if (address != nullptr) memcpy(address, &loopback, *size = sizeof(loopback));
  return 0;
}

int WithSendBuffer(int fd) {
  if (fd >= 0) syscall(SYS_setsockopt, fd, SOL_SOCKET, SO_SNDBUF, &kSendBufferBytes, sizeof(int));
  return fd;
}

}  // namespace

// A replacement that runs during a measurement makes as many system calls as the original.
extern "C" {

int epoll_wait(int fd, epoll_event* events, int events_max, int timeout_ms) {
  if (pthread_self() != main_thread) abort();
  const int64_t due = timeout_ms < 0 ? kNever : now + timeout_ms * (kSecond / 1000);
  while (!UncountedHasEvents(fd) && now < due) {
    while (!UncountedAwaitTurn()) {
      const WakeUp& wake_up = wake_ups[wake_ups_done++ % kWakeUpsMax];
      wake_up.function(wake_up.object);
    }
  }
  now += kSecond / 1'000'000;  // Otherwise a loop that polls until a deadline would never end.
  return syscall(SYS_epoll_pwait, fd, events, events_max, 0, nullptr, 0);
}

int pthread_cond_signal(pthread_cond_t* condition) {
  static void* const original = dlsym(RTLD_NEXT, "pthread_cond_signal");
  return Wake(original, condition);
}

int sem_post(sem_t* semaphore) {
  static void* const original = dlsym(RTLD_NEXT, "sem_post");
  return Wake(original, semaphore);
}

int clock_gettime(clockid_t clock, timespec* time) {
  *time = {now / kSecond + (clock == CLOCK_REALTIME ? kUnixSecondsAtStart : 0), now % kSecond};
  return 0;
}

int timerfd_create(int, int) { return timer_fd = eventfd(0, EFD_NONBLOCK); }

int timerfd_settime(int fd, int flags, const itimerspec* setting, itimerspec*) {
  uint64_t expirations;
  syscall(SYS_read, fd, &expirations, sizeof(expirations));
  const int64_t time = setting->it_value.tv_sec * kSecond + setting->it_value.tv_nsec;
  timer_fd = fd;
  timer_due = time == 0 ? kNever : time + ((flags & TFD_TIMER_ABSTIME) != 0 ? 0 : now);
  return 0;
}

int fdatasync(int) {
  syscall(SYS_fdatasync, -1);
  return 0;
}

int fsync(int) {
  syscall(SYS_fsync, -1);
  return 0;
}

// Dropping RWF_NOWAIT makes every read look like a hit in the page cache, on any file system.
ssize_t preadv2(int fd, const iovec* buffers, int count, off_t offset, int) {
  return preadv(fd, buffers, count, offset);
}

int fstatvfs(int, struct statvfs* space) {
  syscall(SYS_fstatfs, -1, nullptr);
  *space = {};
  space->f_frsize = 4096;
  space->f_bavail = kFreeDiskBytes / space->f_frsize;
  return 0;
}

int getentropy(void* bytes, size_t size) {
  static unsigned state = atoi(getenv("LOCKSTEP_SEED"));
  for (size_t i = 0; i < size; ++i) static_cast<char*>(bytes)[i] = rand_r(&state);
  return 0;
}

int socket(int, int type, int) { return WithSendBuffer(syscall(SYS_socket, AF_UNIX, type, 0)); }
int bind(int fd, const sockaddr* at, socklen_t) { return CallWithPath(SYS_bind, fd, at); }
int connect(int fd, const sockaddr* to, socklen_t) { return CallWithPath(SYS_connect, fd, to); }
int setsockopt(int, int, int, const void*, socklen_t) { return 0; }
int getsockname(int, sockaddr* address, socklen_t* size) { return ReportLoopback(address, size); }
int getpeername(int, sockaddr* address, socklen_t* size) { return ReportLoopback(address, size); }

int accept(int fd, sockaddr* address, socklen_t* size) {
  ReportLoopback(address, size);
  return WithSendBuffer(syscall(SYS_accept, fd, nullptr, nullptr));
}

}  // extern "C"
