// Limits the TLS handshakes of clients to half of an event loop's time, in slices of a few
// milliseconds. This is the part of the budget for unauthenticated clients (login_budget.h) that is
// enforced in advance: a client can cause a signature with its first message, and then leave.
#ifndef PAXOSSTORE_NET_SERVER_HANDSHAKE_QUEUE_H_
#define PAXOSSTORE_NET_SERVER_HANDSHAKE_QUEUE_H_

#include <deque>

#include "core/runtime/runtime.h"

namespace paxosstore::net {

class HandshakeQueue {
 public:
  // Both arguments must outlive the queue.
  HandshakeQueue(Executor* executor, Clock* clock)
      : executor_(executor), clock_(clock), paid_until_(clock->Now()) {}
  ~HandshakeQueue() { executor_->Cancel(timer_); }
  HandshakeQueue(const HandshakeQueue&) = delete;
  HandshakeQueue& operator=(const HandshakeQueue&) = delete;

  // Runs `step` after all earlier steps, and never inside this call.
  void Add(Work step);
  bool empty() const { return steps_.empty(); }

 private:
  void ScheduleSlice();
  void RunSlice();

  Executor* const executor_;
  Clock* const clock_;
  std::deque<Work> steps_;
  // The time at which the steps so far have been followed by pauses of their own length.
  Instant paid_until_;
  TimerId timer_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_HANDSHAKE_QUEUE_H_
