// Tracks a blocking request, such as BLPOP, at its node and cancels it after a random time, as
// CLIENT UNBLOCK or a closed connection does. The oracle "waiters wake" checks the answer:
// the node reads the object again within a bound after each write, or after the faults have ended
// that kept it from a majority.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_CANCELLED_WAIT_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_CANCELLED_WAIT_H_

#include <cstdint>
#include <optional>

#include "core/messages/request.h"
#include "sim/store/clients/shard_client.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kWaitersWakeName, "waiters wake",
               "A blocked request reacts soon to a write, and stays when its key moves. A node "
               "that is cut off refuses it.");

// A blocking request, such as BLPOP, that has no request id and that its node has answered.
struct EndedWait {
  Instant arrived_at, answered_at;
  // The log entry in which the request popped an element, or else the last entry that it read. It
  // is 0 if there is neither.
  EntryId version;
  bool took = false;
};

// Returns a write to which the blocking request `wait` has not reacted within `bound`, or null if
// there is none. `operations` is the history of the request's object so far.
const Operation* FindOverslept(const std::vector<Operation>& operations, const EndedWait& wait,
                               Duration bound);

class CancelledWait {
 public:
  // Identifies the blocking request to track.
  struct Target {
    uint64_t number;  // the operation's sequence number within its client
    History::Handle handle;
    NodeId node;
    uint64_t waiter;  // the id by which the node can cancel the request (Request::waiter)
    // True if the request is part of a pipeline. It may then queue behind other requests, so its
    // waiting time is not checked.
    bool is_pipelined;
  };

  // Starts tracking the request, which has just arrived at its node, and draws its timeout. This
  // object must live to the end of the run.
  CancelledWait(const ShardClient* client, const Target& target);
  CancelledWait(const CancelledWait&) = delete;
  CancelledWait& operator=(const CancelledWait&) = delete;

  // Returns the timeout after which the request is cancelled at the latest. Pauses of the node do
  // not count.
  Duration timeout() const { return timeout_max_; }
  // Called when the node answers the request. Stops the timer, and fails the run if the node kept
  // the request waiting for too long or wrongly refused it.
  void OnReply(const Result& result);
  // Returns true if the answer only confirms the cancellation, and so says nothing about the
  // object.
  bool IsCancellation(const Result& result) const;

 private:
  ReplicaHost& host() const;
  // Returns the number of messages that the request's node has received from other nodes.
  uint64_t CountHeard() const;
  void NoteRefusals();
  void TickLater();
  void Tick(Duration step);
  // Returns how long a node that receives no messages may keep the request waiting before it must
  // refuse it, by the node's clock. Returns nullopt if one node alone may be a majority.
  std::optional<Duration> IsolationBound() const;

  const ShardClient* const client_;
  const Target target_;
  const Instant arrived_at_;
  // The total number of requests that the nodes had refused at the last tick.
  uint64_t refused_before_;
  // When that number was last seen to grow.
  std::optional<Instant> refused_at_;
  const ConfigurationId configuration_;
  Duration timeout_, timeout_max_;
  bool with_error_ = false;
  Duration waited_;
  TimerId tick_;
  Instant ticked_at_;  // the time of the last tick, by the node's clock
  uint64_t heard_;
  Duration isolated_for_;
  std::optional<Instant> cancelled_at_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_CANCELLED_WAIT_H_
