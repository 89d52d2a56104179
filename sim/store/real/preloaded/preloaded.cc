// Loaded into a node before its other libraries (LD_PRELOAD). It intercepts the node's calls for
// clocks, reads and syncs, and injects the faults described in machine_state.h.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <ctime>

#include "sim/store/real/preloaded/machine_state.h"

namespace {

using paxosstore::sim::real::AheadAt;
using paxosstore::sim::real::kMachineStateVariable;
using paxosstore::sim::real::MachineState;

constexpr int64_t kSecond = 1'000'000'000;
constexpr int64_t kStep = 1'000'000;
constexpr off_t kElsewhere = 4096;

MachineState* MapState() {
  static MachineState no_faults;
  const char* path = std::getenv(kMachineStateVariable);
  const int fd = path == nullptr ? -1 : ::open(path, O_RDWR | O_CLOEXEC);
  if (fd < 0) return &no_faults;
  void* mapped = ::mmap(nullptr, sizeof(MachineState), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  ::close(fd);
  if (mapped == MAP_FAILED) return &no_faults;
  auto* const state = static_cast<MachineState*>(mapped);
  state->syncs = 0;
  return state;
}

MachineState& State() {
  static MachineState* const state = MapState();
  return *state;
}

int64_t RealTime(clockid_t clock) {
  timespec time{};
  ::syscall(SYS_clock_gettime, clock, &time);
  return time.tv_sec * kSecond + time.tv_nsec;
}

// Returns a number below `below`. It is random enough to pick calls, and needs no library.
int64_t Draw(int64_t below) {
  const auto now = static_cast<uint64_t>(RealTime(CLOCK_MONOTONIC));
  return static_cast<int64_t>((now * 0x9E3779B97F4A7C15ull >> 33) % static_cast<uint64_t>(below));
}

void SleepFor(int64_t ns) {
  const timespec time{ns / kSecond, ns % kSecond};
  ::syscall(SYS_nanosleep, &time, nullptr);
}

int Sync(long call, int fd) {
  MachineState& state = State();
  ++state.syncs;
  while (RealTime(CLOCK_MONOTONIC) < state.syncs_stall_until) SleepFor(kStep);
  if (const int64_t longest = state.sync_takes_max; longest > 0) SleepFor(Draw(longest));
  int64_t left = state.syncs_to_fail;
  while (left > 0 && !state.syncs_to_fail.compare_exchange_weak(left, left - 1)) {
  }
  if (left == 0) return static_cast<int>(::syscall(call, fd));
  errno = EIO;
  return -1;
}

}  // namespace

extern "C" {

int clock_gettime(clockid_t clock, timespec* time) noexcept {
  const bool is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  const bool is_steady = clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE;
  if (!is_wall && !is_steady) return static_cast<int>(::syscall(SYS_clock_gettime, clock, time));
  const MachineState& state = State();
  const int64_t steady = RealTime(CLOCK_MONOTONIC);
  int64_t now = steady + AheadAt(state, steady);
  if (is_wall) now += RealTime(CLOCK_REALTIME) - steady + state.wall_ahead;
  *time = {now / kSecond, now % kSecond};
  return 0;
}

int fsync(int fd) { return Sync(SYS_fsync, fd); }
int fdatasync(int fd) { return Sync(SYS_fdatasync, fd); }

ssize_t pread(int fd, void* bytes, size_t size, off_t at) {
  const MachineState& state = State();
  if (state.read_errors > 0 && Draw(100) < state.read_errors) {
    errno = EIO;
    return -1;
  }
  if (state.misreads > 0 && Draw(100) < state.misreads) at += kElsewhere;
  return ::syscall(SYS_pread64, fd, bytes, size, at);
}
ssize_t pread64(int fd, void* bytes, size_t size, off_t at) { return pread(fd, bytes, size, at); }

// While reads are faulty, a read that must not wait misses the cache, so the node goes on to pread.
ssize_t preadv2(int fd, const iovec* parts, int count, off_t at, int flags) {
  if ((flags & RWF_NOWAIT) != 0 && (State().read_errors > 0 || State().misreads > 0)) {
    errno = EAGAIN;
    return -1;
  }
  return ::syscall(SYS_preadv2, fd, parts, count, at, 0, flags);
}

}  // extern "C"
