// Instants and durations. There is a type for each clock: the monotonic clock measures, the wall
// clock gives time stamps.
#ifndef PAXSIM_RUNTIME_TIME_H_
#define PAXSIM_RUNTIME_TIME_H_

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>

namespace paxsim {

// A signed duration in nanoseconds. It is an integer, because nothing that decides uses floating
// point.
struct Duration {
  int64_t ns = 0;
  friend constexpr auto operator<=>(Duration, Duration) = default;
  friend constexpr Duration operator+(Duration a, Duration b) { return {a.ns + b.ns}; }
  friend constexpr Duration operator-(Duration a, Duration b) { return {a.ns - b.ns}; }
  friend constexpr Duration operator*(Duration a, int64_t k) { return {a.ns * k}; }
  friend constexpr Duration operator/(Duration a, int64_t k) { return {a.ns / k}; }
};

constexpr Duration Nanoseconds(int64_t n) { return {n}; }
constexpr Duration Microseconds(int64_t n) { return {n * 1'000}; }
constexpr Duration Milliseconds(int64_t n) { return {n * 1'000'000}; }
constexpr Duration Seconds(int64_t n) { return {n * 1'000'000'000}; }

// Time since some start that only this node knows. It never goes back while the process lives.
struct Instant {
  int64_t ns = 0;
  friend constexpr auto operator<=>(Instant, Instant) = default;
  friend constexpr Instant operator+(Instant t, Duration d) { return {t.ns + d.ns}; }
  friend constexpr Instant operator-(Instant t, Duration d) { return {t.ns - d.ns}; }
  friend constexpr Duration operator-(Instant a, Instant b) { return {a.ns - b.ns}; }
};

// Milliseconds since the Unix epoch by this node's wall clock, which may be wrong, jump and go
// back. Used only for the expiry times that a proposer writes into the log.
struct WallTime {
  int64_t ms = 0;
  friend constexpr auto operator<=>(WallTime, WallTime) = default;
};

// "1.250000s", exact to the microsecond: for logs and traces.
std::string ToString(Instant t);
std::string ToString(Duration d);

// The time as one node sees it. Part of the seam (see core/runtime/README.md).
class Clock {
 public:
  virtual ~Clock() = default;
  // Never less than an earlier result of the same Clock.
  virtual Instant Now() const = 0;
  // May be wrong; see WallTime.
  virtual WallTime WallNow() const = 0;
};

// Exponential back-off: the one rule by which delays between retries grow.

// A sequence of delays that begins with `first`, grows by `factor`, and never exceeds `most`.
struct ExponentialBackoff {
  // Returns the sequence that begins with `first` and doubles at most `doublings` times.
  static constexpr ExponentialBackoff Doubling(Duration first, size_t doublings) {
    return {first, first * (int64_t{1} << doublings)};
  }

  // Returns the delay that follows the delay `previous`. Pass zero to get the first delay.
  constexpr Duration After(Duration previous) const {
    return std::min(std::max(previous * factor, first), most);
  }

  // Returns the delay after this many retries. At(0) is the first delay.
  constexpr Duration At(size_t retries) const {
    Duration delay = After(Duration());
    for (; retries > 0 && delay < most; --retries) delay = After(delay);
    return delay;
  }

  Duration first, most;
  int64_t factor = 2;
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_TIME_H_
