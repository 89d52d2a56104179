// At most one scheduled event of a process. Destroying the object cancels the event.
#ifndef PAXOSSTORE_SIM_STREAMS_WAKEUP_H_
#define PAXOSSTORE_SIM_STREAMS_WAKEUP_H_

#include "sim/kernel/event_queue.h"

namespace paxosstore::sim {

class Wakeup {
 public:
  // Creates a wakeup for the current life of `actor`. `queue` must outlive it.
  Wakeup(EventQueue* queue, ActorId actor)
      : queue_(queue), actor_(actor), life_(queue_->life(actor_)) {}
  ~Wakeup() { queue_->Cancel(event_); }
  Wakeup(const Wakeup&) = delete;
  Wakeup& operator=(const Wakeup&) = delete;

  // Schedules `work`, unless an event is already scheduled or the process has been killed. `work`
  // may destroy this object.
  template <typename Function>
  void Post(Function work) {
    if (event_ != TimerId() || queue_->life(actor_) != life_) return;
    event_ = queue_->Schedule(queue_->now(), actor_, EventKind::kPost, [this, work] {
      event_ = {};
      work();
    });
  }

 private:
  EventQueue* const queue_;
  const ActorId actor_;
  const Life life_;
  TimerId event_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STREAMS_WAKEUP_H_
