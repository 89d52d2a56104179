// The clock and the executor of a simulated process.
#ifndef PAXSIM_SIM_EXECUTOR_H_
#define PAXSIM_SIM_EXECUTOR_H_

#include <paxsim/event_queue.h>
#include <paxsim/runtime/executor.h>
#include <paxsim/runtime/time.h>

#include <cstdint>

namespace paxsim {

// A SimClock is the clock of one node. It has virtual time with its own offset and rate, and a wall
// clock that can be wrong and can jump.
//
// It belongs to the machine, not to the process, so it continues through crashes and restarts.

// How much a clock runs too fast (negative: too slow), in parts per million.
using PartsPerMillion = TypedId<struct PartsPerMillionTag, int64_t>;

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

// The Executor of one simulated shard, from one start until the next crash. It schedules all work
// in the event queue, as events of the shard's actor.
//
// The code that starts a node creates one actor per shard, and one executor per incarnation. A
// crash is EventQueue::Kill(actor): then this executor is invalid and drops its work. Pause and
// resume are EventQueue::Pause and Resume.
class SimExecutor : public Executor {
 public:
  // Creates the executor for the current life of `actor`. Delays are measured by `*clock`, which
  // may be too fast or too slow; nullptr means virtual time. There may be one executor for each
  // actor and life.
  SimExecutor(EventQueue* queue, ActorId actor, const SimClock* clock);
  // Kills the actor, which drops its pending events, unless the actor has already been killed since
  // this executor was created.
  ~SimExecutor() override;
  SimExecutor(const SimExecutor&) = delete;
  SimExecutor& operator=(const SimExecutor&) = delete;

  void Post(Work work) override;
  TimerId After(Duration delay, Work work) override;
  void Cancel(TimerId timer) override;

  ActorId actor() const { return actor_; }
  // Returns true if the actor has been killed since this executor was created.
  bool stale() const { return queue_->life(actor_) != life_; }

 private:
  EventQueue* const queue_;
  const ActorId actor_;
  const Life life_;
  const SimClock* const clock_;
};

}  // namespace paxsim

#endif  // PAXSIM_SIM_EXECUTOR_H_
