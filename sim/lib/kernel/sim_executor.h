// The Executor of one simulated shard, from one start until the next crash. It schedules all work
// in the event queue, as events of the shard's actor.
//
// The code that starts a node creates one actor per shard, and one executor per incarnation. A
// crash is EventQueue::Kill(actor): then this executor is invalid and drops its work. Pause and
// resume are EventQueue::Pause and Resume.
#ifndef PAXOSSTORE_SIM_LIB_KERNEL_SIM_EXECUTOR_H_
#define PAXOSSTORE_SIM_LIB_KERNEL_SIM_EXECUTOR_H_

#include "core/runtime/executor.h"
#include "sim/lib/kernel/event_queue.h"
#include "sim/lib/kernel/sim_clock.h"

namespace paxosstore::sim {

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

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_KERNEL_SIM_EXECUTOR_H_
