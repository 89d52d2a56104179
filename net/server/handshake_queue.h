// Limits the TLS handshakes of clients to half of an event loop's time, in slices of a few
// milliseconds. This is the part of the budget for unauthenticated clients (login_budget.h) that is
// enforced in advance: a client can cause a signature with its first message, and then leave.
// The addresses of the clients take turns, so a flood delays mainly its own address.
#ifndef PAXOSSTORE_NET_SERVER_HANDSHAKE_QUEUE_H_
#define PAXOSSTORE_NET_SERVER_HANDSHAKE_QUEUE_H_

#include <deque>
#include <map>
#include <string>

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

  // Runs `step` of the client at `address`, never inside this call. The first step of a handshake
  // waits for all others of its address. A later one goes ahead, so that its deadline is met.
  void Add(const std::string& address, bool is_first, Work step);
  bool empty() const { return steps_.empty(); }

 private:
  using StepsByAddress = std::map<std::string, std::deque<Work>>;

  Work TakeNext();
  void ScheduleSlice();
  void RunSlice();

  Executor* const executor_;
  Clock* const clock_;
  StepsByAddress steps_;
  // Each address that has steps is here once, in the order in which they are served.
  std::deque<StepsByAddress::iterator> turns_;
  // The time at which the steps so far have been followed by pauses of their own length.
  Instant paid_until_;
  TimerId timer_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_HANDSHAKE_QUEUE_H_
