// Accompanies a blocking request at its node. It cancels the request after a drawn time, as
// CLIENT UNBLOCK or a closed connection does, and has the oracle "waiters wake" judge the answer.
#ifndef PAXOSSTORE_SIM_WORKLOAD_CANCELLED_WAIT_H_
#define PAXOSSTORE_SIM_WORKLOAD_CANCELLED_WAIT_H_

#include <cstdint>
#include <optional>

#include "core/replica/request.h"
#include "sim/history/history.h"
#include "sim/workload/client_session.h"

namespace paxosstore::sim {

class CancelledWait {
 public:
  struct Target {
    uint64_t number;  // of the operation for its client
    History::Handle handle;
    NodeId node;
    uint64_t waiter;    // Request::waiter
    bool is_pipelined;  // The request may be behind others, so its time is not judged.
  };

  // Construct it when the request arrives. It must live to the end of the run.
  CancelledWait(const ClientSession* session, const Target& target);
  CancelledWait(const CancelledWait&) = delete;
  CancelledWait& operator=(const CancelledWait&) = delete;

  // The request is cancelled after this time at the latest, not counting pauses of the node.
  Duration patience() const { return patience_; }
  // The node answers the request.
  void OnReply(const Result& result);
  // Whether the answer only confirms the cancellation, and so says nothing about the object.
  bool IsCancellation(const Result& result) const;

 private:
  ReplicaHost& host() const;
  // Returns the number of messages that the node has received from other nodes.
  uint64_t CountHeard() const;
  void TickLater();
  void Tick(Duration step);
  // Returns how long the request may stay at a node that hears from nobody, by the node's clock.
  // Returns nothing if the node may be a majority by itself.
  std::optional<Duration> IsolationBound() const;

  const ClientSession* const session_;
  const Target target_;
  const Instant arrived_at_;
  const uint64_t refused_before_;  // by all nodes
  const ConfigurationId configuration_;
  Duration patience_;
  bool with_error_ = false;
  Duration waited_;
  TimerId tick_;
  Instant ticked_at_;  // by the node's clock
  uint64_t heard_;
  Duration isolated_for_;
  std::optional<Instant> cancelled_at_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORKLOAD_CANCELLED_WAIT_H_
