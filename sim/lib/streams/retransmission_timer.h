// The timer of a connection that waits for its peer. Its delay grows until it is stopped.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_RETRANSMISSION_TIMER_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_RETRANSMISSION_TIMER_H_

#include <paxsim/event_queue.h>
#include <paxsim/runtime/time.h>

#include <optional>
#include <utility>

namespace paxsim {

class RetransmissionTimer {
 public:
  // Creates a stopped timer whose events belong to `actor`. `queue` must outlive it.
  RetransmissionTimer(EventQueue* queue, ActorId actor, ExponentialBackoff backoff)
      : queue_(queue), actor_(actor), backoff_(backoff) {}
  ~RetransmissionTimer() { Stop(); }
  RetransmissionTimer(const RetransmissionTimer&) = delete;
  RetransmissionTimer& operator=(const RetransmissionTimer&) = delete;

  // Runs `work` after the next delay. REQUIRES: the timer is stopped or has fired.
  void Start(Work work) {
    if (!unanswered_since_.has_value()) unanswered_since_ = queue_->now();
    delay_ = backoff_.After(delay_);
    event_ = queue_->Schedule(queue_->now() + delay_, actor_, EventKind::kTimer, std::move(work));
  }
  // Cancels the work, and returns to the first delay.
  void Stop() {
    queue_->Cancel(std::exchange(event_, {}));
    delay_ = {};
    NoteAnswer();
  }
  void NoteAnswer() { unanswered_since_.reset(); }

  bool stopped() const { return event_ == TimerId(); }
  // Returns the time since the first Start after the last Stop or NoteAnswer; zero if there is
  // none.
  Duration unanswered() const { return queue_->now() - unanswered_since_.value_or(queue_->now()); }

 private:
  EventQueue* const queue_;
  const ActorId actor_;
  const ExponentialBackoff backoff_;
  TimerId event_;
  Duration delay_;
  std::optional<Instant> unanswered_since_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_RETRANSMISSION_TIMER_H_
