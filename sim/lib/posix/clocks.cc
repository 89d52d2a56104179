#include "sim/lib/posix/clocks.h"

#include <sys/time.h>

#include <algorithm>
#include <cerrno>

#include "sim/lib/posix/call.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

constexpr int64_t kNanosPerSecond = Seconds(1).ns;

// Returns what `clock` shows, in nanoseconds. Clocks of CPU time run like the monotonic clock.
int64_t ReadClock(Process& process, clockid_t clock) {
  const bool is_wall =
      clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  return is_wall ? Milliseconds(process.clock().WallNow().ms).ns : process.clock().Now().ns;
}

// Times are limited to about a century, so that sums of them do not overflow.
int64_t NanosOf(const timespec& time) {
  return std::clamp<int64_t>(time.tv_sec, -1, 3'500'000'000) * kNanosPerSecond + time.tv_nsec;
}

}  // namespace

Duration TimeUntil(Process& process, clockid_t clock, const timespec& deadline) {
  return Nanoseconds(std::max<int64_t>(NanosOf(deadline) - ReadClock(process, clock), 0));
}

LIBC(int, clock_gettime, clockid_t clock, timespec* out) {
  if (Caller() == nullptr) return REAL(clock_gettime)(clock, out);
  const int64_t now = ReadClock(*Caller(), clock);
  *out = {now / kNanosPerSecond, now % kNanosPerSecond};
  return 0;
}

LIBC(int, timespec_get, timespec* out, int base) {
  if (Caller() == nullptr || base != TIME_UTC) return REAL(timespec_get)(out, base);
  return paxsim_clock_gettime(CLOCK_REALTIME, out), base;
}

LIBC(int, gettimeofday, timeval* out, struct timezone* zone) {
  if (Caller() == nullptr) return REAL(gettimeofday)(out, zone);
  const int64_t now = ReadClock(*Caller(), CLOCK_REALTIME);
  if (out != nullptr) *out = {now / kNanosPerSecond, now % kNanosPerSecond / 1000};
  if (zone != nullptr) *zone = {};
  return 0;
}

LIBC(time_t, time, time_t* out) {
  if (Caller() == nullptr) return REAL(time)(out);
  const time_t now = ReadClock(*Caller(), CLOCK_REALTIME) / kNanosPerSecond;
  return out == nullptr ? now : *out = now;
}

LIBC(clock_t, clock, void) {
  if (Caller() == nullptr) return REAL(clock)();
  return ReadClock(*Caller(), CLOCK_PROCESS_CPUTIME_ID) / (kNanosPerSecond / CLOCKS_PER_SEC);
}

LIBC(int, clock_nanosleep, clockid_t clock, int flags, const timespec* time, timespec* rest) {
  if (Caller() == nullptr) return REAL(clock_nanosleep)(clock, flags, time, rest);
  if (time->tv_sec < 0 || time->tv_nsec < 0 || time->tv_nsec >= kNanosPerSecond) return EINVAL;
  const Duration length = (flags & TIMER_ABSTIME) != 0 ? TimeUntil(*Caller(), clock, *time)
                                                       : Nanoseconds(NanosOf(*time));
  const int old_errno = errno;
  // Time must pass even in a loop that sleeps for no time.
  Caller()->Sleep(std::max(length, Microseconds(1)));
  errno = old_errno;
  return 0;
}

LIBC(int, nanosleep, const timespec* length, timespec* rest) {
  if (Caller() == nullptr) return REAL(nanosleep)(length, rest);
  return static_cast<int>(ToLibc(-paxsim_clock_nanosleep(CLOCK_MONOTONIC, 0, length, rest)));
}

LIBC(int, usleep, useconds_t micros) {
  if (Caller() == nullptr) return REAL(usleep)(micros);
  const timespec length{micros / 1'000'000, micros % 1'000'000 * 1000};
  return paxsim_nanosleep(&length, nullptr);
}

LIBC(unsigned, sleep, unsigned seconds) {
  if (Caller() == nullptr) return REAL(sleep)(seconds);
  const timespec length{seconds, 0};
  return paxsim_nanosleep(&length, nullptr), 0;
}

LIBC(int, sched_yield, void) {
  return Caller() != nullptr && Caller()->CanBlock() ? paxsim_usleep(0) : REAL(sched_yield)();
}

}  // namespace paxsim::posix
