// The clock of one node: virtual time with its own offset and rate, and a wall clock that can be
// wrong and can jump.
//
// It belongs to the machine, not to the process, so it continues through crashes and restarts.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_SIM_CLOCK_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_SIM_CLOCK_H_

#include <cstdint>

#include "core/runtime/clock.h"
#include "sim/lib/kernel/event_queue.h"

namespace paxosstore::sim {

// How much a clock runs too fast (negative: too slow), in parts per million.
using PartsPerMillion = Id<struct PartsPerMillionTag, int64_t>;

struct ClockError {
  Duration offset;        // the offset of the monotonic clock at virtual time 0
  PartsPerMillion drift;  // the clock's rate error, in (-1,000,000, 1,000,000]
  Duration wall_offset;   // how far the wall clock is ahead of the correct time
};

class SimClock : public Clock {
 public:
  // The wall clock of a node without error shows this at virtual time 0 (2024-01-01 00:00 UTC).
  static constexpr WallTime kWallStart{1'704'067'200'000};

  // Creates a clock that follows the virtual time of `queue`, with the offsets and drift of
  // `error`. `queue` must outlive the clock.
  explicit SimClock(const EventQueue* queue, ClockError error = {});

  Instant Now() const override;
  WallTime WallNow() const override;

  // Changes the rate of the clock. The shown time does not jump. Existing timers keep their
  // (virtual) time.
  void SetDrift(PartsPerMillion drift);
  PartsPerMillion drift() const { return drift_; }
  // Moves the wall clock forward or back.
  void JumpWall(Duration by);

  // Converts a reading of this clock to virtual time: returns the first virtual time at which Now()
  // is `local` or later, if the drift does not change.
  Instant ToVirtual(Instant local) const;

 private:
  const EventQueue* const queue_;
  // The virtual time at which the drift was last set. Now() is base_local_ + (virtual time -
  // base_virtual_) * (1 + drift), rounded down.
  Instant base_virtual_;
  Instant base_local_;
  PartsPerMillion drift_;
  Duration wall_offset_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_SIM_CLOCK_H_
