// How much the clients of a node may have under way. With more than it can work on, a store gets
// slower, not faster: answers come late, so messages are sent again. Three rules prevent that:
//
//   - Long pipelines share the node equally, in commands and in bytes. A connection that has used
//     up its share is not read until some of its commands are answered.
//   - While the node is full, connections wait in a line, and each has a short turn. A long line
//     moves in waves of half the limit.
//   - While the line takes too long, newcomers are refused at once.
//
// Of each connection only one turn counts towards "full". So a few long pipelines on an object that
// hangs keep nobody out.
//
// Each loop has an Admission and a line of its own. The loops that have commands under way share
// the limit equally, so they need to know only how many they are. That number does not change while
// the node is busy. When one more loop begins, the node is above the limit until the others are
// down to their new parts.
#ifndef PAXOSSTORE_NET_SERVER_ADMISSION_H_
#define PAXOSSTORE_NET_SERVER_ADMISSION_H_

#include <atomic>
#include <cstdint>
#include <deque>

#include "core/runtime/executor.h"
#include "core/runtime/time.h"
#include "net/server/options.h"

namespace paxosstore::net {

class Admission {
 public:
  // Commands. With fewer at a time, system calls would take much of the node's time.
  static constexpr uint32_t kTurn = 16;
  // How long a long line may stand still although there is some room.
  static constexpr Duration kGatherMax = Milliseconds(20);
  // Of one connection.
  struct Share {
    uint32_t in_flight = 0;
    uint64_t bytes = 0;
  };

  // All must outlive this. `busy_loops` is the same for all loops, and begins with 0.
  Admission(Executor* executor, const ServerOptions* options, std::atomic<uint32_t>* busy_loops)
      : executor_(executor), options_(options), busy_loops_(*busy_loops) {}
  ~Admission() { executor_->Cancel(call_); }

  // A command of so many bytes goes to the store, and is answered.
  void Begin(Share& share, uint64_t bytes = 0);
  void End(Share& share, uint64_t bytes = 0);
  bool IsUsedUp(const Share& share) const;

  // A connection may take a turn without waiting.
  bool IsOpen() const { return line_.empty() && !IsFull(); }
  // A newcomer would wait longer than `wait_max`.
  bool IsOverdue(Instant now) const;
  // `turn` runs later, on the executor. REQUIRES: !IsOpen().
  void Join(Instant now, Work turn);

 private:
  struct Waiting {
    Instant since;
    int64_t ahead;  // connections, then
    Work turn;
  };
  bool IsFull() const { return in_turns_ * busy_loops_ >= options_->in_flight_max; }
  bool IsLong() const { return line_.size() * kTurn >= options_->in_flight_max; }
  void CallSoon();
  void CallSome();

  Executor* executor_;
  const ServerOptions* options_;
  std::atomic<uint32_t>& busy_loops_;
  uint64_t in_turns_ = 0;  // commands under way, at most kTurn of each connection
  uint64_t busy_ = 0;      // connections with commands under way
  std::deque<Waiting> line_;
  TimerId call_;
  bool gathering_ = false;  // `call_` waits for more room
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_ADMISSION_H_
