// Tracks a blocking request at its node, and cancels the request after a drawn time, as
// CLIENT UNBLOCK or a closed connection does, and has the oracle "waiters wake" judge the answer.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_CANCELLED_WAIT_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_CANCELLED_WAIT_H_

#include <cstdint>
#include <optional>

#include "core/messages/request.h"
#include "sim/store/history/history.h"
#include "sim/store/workload/client_session.h"

namespace paxosstore::sim {

class CancelledWait {
 public:
  struct Target {
    uint64_t number;  // the number of the operation among those of its client
    History::Handle handle;
    NodeId node;
    uint64_t waiter;    // Request::waiter
    bool is_pipelined;  // The request may be behind others, so its time is not judged.
  };

  // Construct this object when the request arrives. It must live to the end of the run.
  CancelledWait(const ClientSession* session, const Target& target);
  CancelledWait(const CancelledWait&) = delete;
  CancelledWait& operator=(const CancelledWait&) = delete;

  // Returns the timeout after which the request is cancelled at the latest. Pauses of the node do
  // not count.
  Duration timeout() const { return timeout_; }
  // Called when the node answers the request.
  void OnReply(const Result& result);
  // Returns true if the answer only confirms the cancellation, and so says nothing about the
  // object.
  bool IsCancellation(const Result& result) const;

 private:
  ReplicaHost& host() const;
  // Returns the number of messages that the node has received from other nodes.
  uint64_t CountHeard() const;
  void TickLater();
  void Tick(Duration step);
  // Returns how long the request may stay at a node that receives no messages, by the node's clock.
  // Returns nothing if the node may be a majority by itself.
  std::optional<Duration> IsolationBound() const;

  const ClientSession* const session_;
  const Target target_;
  const Instant arrived_at_;
  // The number of requests that all nodes had refused when this request arrived.
  const uint64_t refused_before_;
  const ConfigurationId configuration_;
  Duration timeout_;
  bool with_error_ = false;
  Duration waited_;
  TimerId tick_;
  Instant ticked_at_;  // the time of the last tick, by the node's clock
  uint64_t heard_;
  Duration isolated_for_;
  std::optional<Instant> cancelled_at_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_CANCELLED_WAIT_H_
