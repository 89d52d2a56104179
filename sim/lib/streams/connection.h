// One end of a simulated TCP connection, as the kernel keeps it. No function waits.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_CONNECTION_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_CONNECTION_H_

#include <paxsim/event_queue.h>
#include <paxsim/runtime/time.h>
#include <paxsim/stream_options.h>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "sim/lib/streams/segment.h"

namespace paxsim {

// Reassembles one direction of a connection from its segments, and holds the unread bytes.
class ReceiveBuffer {
 public:
  // Adds a DATA or FIN segment, unless it is a duplicate. REQUIRES: segments never overlap partly.
  void Add(const Segment& segment) {
    if (segment.sequence > next_) early_.try_emplace(segment.sequence, segment);
    if (segment.sequence == next_) Append(segment);
    while (const auto first = early_.extract(next_)) Append(first.mapped());
  }
  // Moves the first unread bytes to `buffer`, and fills it. REQUIRES: buffer.size() <= readable().
  void Take(std::span<char> buffer) {
    unread_.erase(0, unread_.copy(buffer.data(), buffer.size()));
  }

  // Returns the first sequence number that has not arrived.
  uint64_t next() const { return next_; }
  // Returns the sequence number at which a buffer of `capacity` bytes would overflow.
  uint64_t WindowEnd(size_t capacity) const { return next_ - unread_.size() + capacity; }
  size_t readable() const { return unread_.size(); }
  // Returns true if the whole stream has arrived, including its FIN.
  bool complete() const { return complete_; }
  // Returns the number of bytes held, including those after a gap.
  size_t bytes() const {
    size_t sum = unread_.size();
    for (const auto& [sequence, segment] : early_) sum += segment.data.size();
    return sum;
  }

 private:
  void Append(const Segment& segment) {
    unread_ += segment.data;
    next_ = segment.end();
    complete_ = segment.kind == Segment::Kind::kFin;
  }

  std::string unread_;
  std::map<uint64_t, Segment> early_;  // the segments after a gap, by sequence number
  uint64_t next_ = 0;
  bool complete_ = false;
};

// The timer of a connection that waits for its peer. Its delay grows until it is stopped.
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

// The dependencies that all connections of one machine have in common.
struct ConnectionContext {
  EventQueue* queue;
  ActorId actor;  // the actor of the timers
  StreamOptions options;
  absl::AnyInvocable<void(NodeId to, Segment)> send;
  // Called after a connection has timed out. It may destroy the connection.
  absl::AnyInvocable<void(SocketId)> on_timeout;
};

class Connection {
 public:
  struct Ends {
    NodeId peer;  // the machine of the remote end; 0 if no machine has its address
    Endpoint local, remote;
  };

  // Creates the socket `id`, which then needs Open. `context` must outlive it. Its
  // destruction sends nothing.
  Connection(ConnectionContext* context, SocketId id, Ends ends);

  // Begins the handshake, or answers the SYN of the peer's socket `caller` if that is not 0.
  void Open(SocketId caller = {});
  // Returns true if the segment from node `from` belongs to this connection, and this has not
  // failed.
  bool Matches(NodeId from, const Segment& segment) const;
  // REQUIRES: the segment matches, and is not a SYN.
  void Receive(const Segment& segment);

  // Fills `buffer` with the first unread bytes. REQUIRES: buffer.size() <= received().readable().
  void Take(std::span<char> buffer);
  // Copies as many of `bytes` as fit into the send buffer, and returns their number.
  // Fails with error(), or after ShutdownWrite. REQUIRES: established().
  absl::StatusOr<size_t> Put(std::string_view bytes);
  void ShutdownWrite();
  // Makes writable() 0 while at least `bytes` bytes have not been sent.
  void LimitUnsent(size_t bytes) { out_.unsent_max = std::max<size_t>(bytes, 1); }
  // Releases the socket, as close(2) does, and removes the callback.
  void Close();
  // Fails the connection with `error`, unless it has already failed, discards its buffers, and
  // sends RST.
  void Abort(absl::Status error);
  // Sets the callback that runs when the state may have changed. It may only schedule events.
  void set_on_change(absl::AnyInvocable<void()> callback) { on_change_ = std::move(callback); }

  const Ends& ends() const { return ends_; }
  bool established() const { return state_ == State::kEstablished; }
  const absl::Status& error() const { return error_; }
  // Returns what has arrived. If it is complete, it can be read despite error().
  const ReceiveBuffer& received() const { return in_; }
  size_t writable() const;
  // Returns the number of written bytes that the peer has not acknowledged. FIN counts as one.
  size_t unacknowledged_bytes() const;
  bool closed() const { return closed_; }
  // Returns true if the socket is closed and has nothing more to send.
  bool finished() const { return closed_ && (!error_.ok() || !AwaitsPeer()); }

 private:
  enum class State : uint8_t { kSynSent, kSynReceived, kEstablished };
  struct Outgoing {
    std::string unsent;
    // A retransmission keeps the boundaries of a segment, so segments never overlap partly.
    std::deque<Segment> unacknowledged;
    uint64_t next = 0;  // the sequence number of the first unsent byte
    uint64_t window_end = 0;
    uint64_t recovery_end = 0;  // the value of `next` at the last retransmission timeout
    size_t unsent_max = SIZE_MAX;
    bool shut_down = false;
    bool fin_sent = false;
  };

  // Fills in the sockets, the acknowledgement and the window, and sends the segment.
  void Send(Segment::Kind kind, Segment segment = {});
  // Sends what the peer's window allows, and starts the timer if an answer is due.
  void Flush();
  void ReceiveAcknowledgement(const Segment& segment);
  void Retransmit();
  void Fail(absl::Status error);
  bool AwaitsPeer() const;

  ConnectionContext* const context_;
  const SocketId id_;
  const Ends ends_;
  SocketId remote_;
  State state_ = State::kSynSent;
  bool closed_ = false;
  absl::Status error_;
  Outgoing out_;
  ReceiveBuffer in_;
  uint64_t advertised_ = 0;  // the last Segment::window_end that was sent
  RetransmissionTimer timer_;
  absl::AnyInvocable<void()> on_change_;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_CONNECTION_H_
