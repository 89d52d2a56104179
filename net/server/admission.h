// Admission control: limits how many commands the clients of a node may have in flight. An
// overloaded store gets slower, not faster, because late replies cause retransmissions. Three rules
// prevent that:
//
//   - Long pipelines share the node equally, in commands and in bytes. A connection that has used
//     up its share is not read until some of its commands are answered.
//   - While the node is full, connections wait in a queue, and each gets a short turn. A long queue
//     is admitted in batches of half the limit.
//   - While the wait in the queue is too long, new arrivals are refused immediately.
//
// At most one turn's worth of each connection's commands counts towards "full". So a few long
// pipelines on a stalled object do not block other clients.
//
// Each event loop has its own Admission and its own queue. The loops with commands in flight share
// the limit equally, so they need to know only the number of such loops. That number does not
// change while the node is busy. When one more loop becomes busy, the node exceeds the limit until
// the other loops are down to their new shares.
#ifndef PAXOSSTORE_NET_SERVER_ADMISSION_H_
#define PAXOSSTORE_NET_SERVER_ADMISSION_H_

#include <atomic>
#include <cstdint>
#include <deque>

#include "core/runtime/runtime.h"
#include "net/server/options.h"

namespace paxosstore::net {

class Admission {
 public:
  // The number of commands that a connection may start each time it is admitted (one turn). With
  // shorter turns, system calls would take much of the node's time.
  static constexpr uint32_t kTurn = 16;
  // The longest time for which admission from a long queue is delayed so that more capacity becomes
  // free and connections can be admitted as a batch.
  static constexpr Duration kGatherMax = Milliseconds(20);
  // The commands and bytes that one connection has in flight.
  struct Share {
    uint32_t in_flight = 0;
    uint64_t bytes = 0;
  };

  // Creates the admission control of one event loop. `busy_loops` counts the loops with commands in
  // flight; all loops share it, and it starts at 0. All arguments must outlive this object.
  Admission(Executor* executor, const ServerOptions* options, std::atomic<uint32_t>* busy_loops)
      : executor_(executor), options_(options), busy_loops_(*busy_loops) {}
  ~Admission() { executor_->Cancel(call_); }

  // Counts a command of size `bytes` as in flight for the connection that owns `share`. Call Begin
  // when the command is submitted to the store, and End when it is answered.
  void Begin(Share& share, uint64_t bytes = 0);
  void End(Share& share, uint64_t bytes = 0);
  // Returns whether a connection has its full share of the node's commands or bytes in flight.
  bool IsUsedUp(const Share& share) const;

  // Returns whether a connection may start commands at once: none is queued and the node is not
  // full.
  bool IsOpen() const { return line_.empty() && !IsFull(); }
  // Returns whether a connection that joins the admission queue now is expected to wait longer than
  // ServerOptions::wait_max.
  bool IsOverdue(Instant now) const;
  // Adds a connection to the admission queue. `turn` runs on the executor when the connection is
  // admitted. REQUIRES: !IsOpen().
  void Join(Instant now, Work turn);

 private:
  struct Waiting {
    Instant since;
    int64_t ahead;  // length of the queue when this connection joined it
    Work turn;
  };
  bool IsFull() const { return in_turns_ * busy_loops_ >= options_->in_flight_max; }
  bool IsLong() const { return line_.size() * kTurn >= options_->in_flight_max; }
  void CallSoon();
  void CallSome();

  Executor* executor_;
  const ServerOptions* options_;
  std::atomic<uint32_t>& busy_loops_;
  uint64_t in_turns_ = 0;  // commands in flight, counting at most kTurn per connection
  // The number of this loop's connections that have commands in flight.
  uint64_t busy_ = 0;
  std::deque<Waiting> line_;
  TimerId call_;
  // Whether the timer `call_`, which admits queued connections, is delayed until more capacity is
  // free.
  bool gathering_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_ADMISSION_H_
