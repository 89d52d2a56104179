// Distinguishes a dead machine from a slow write. A machine that dies closes no connection, and a
// write may wait long for disks. So a forwarded write is accompanied by a probe: a query that a
// live replica answers at once.
//
// A replica is *silent* if no message has arrived from it since a probe, for longer than probes
// usually take. It stays silent until a message arrives. Only speed depends on this class.
#ifndef PAXOSSTORE_CORE_PEERS_PROBES_H_
#define PAXOSSTORE_CORE_PEERS_PROBES_H_

#include <map>
#include <optional>
#include <string>

#include "core/messages/message.h"
#include "core/peers/rtt_estimator.h"
#include "core/runtime/clock.h"
#include "core/runtime/network.h"

namespace paxosstore {

class Probes {
 public:
  // The round number of a probe and of its answer. No request uses this number.
  static constexpr uint64_t kRound = 0;
  static constexpr Duration kTimeoutMin = Milliseconds(1), kTimeoutMax = Milliseconds(200);
  // A node whose answers take at least this long is not probed, as that would hardly save any time.
  static constexpr Duration kFar = Milliseconds(10);
  // An unanswered probe may be repeated after this time, because it may have been lost.
  static constexpr Duration kAgainAfter = Milliseconds(50);

  // `clock` and `network` must outlive this object.
  Probes(Clock* clock, Network* network) : clock_(clock), network_(network) {}

  // Sends a probe, unless the node has just sent a message, was just probed, or is far away (kFar).
  // `object` is any object that the node holds. `usual` is the node's usual response time.
  void Probe(NodeId node, const std::string& object, Duration usual);
  // Records a message from `from`. Call it for every message, even one for this node's own replica.
  void Receive(NodeId from, const Message& message);
  bool IsSilent(NodeId node) const;
  // Returns the probe timeout: the node counts as silent this long after an unanswered probe.
  Duration TimeoutFor(NodeId node) const { return rtt_.For(node); }

 private:
  struct Replica {
    Instant next_probe_at;
    std::optional<Instant> owes_since;
    // When the timed probe was sent. Only one probe is timed at once, so that a stall counts once.
    std::optional<Instant> timed;
    Duration took = kTimeoutMax;  // round-trip time of the previous timed probe
  };

  Clock* const clock_;
  Network* const network_;
  RttEstimator rtt_{kTimeoutMin, kTimeoutMax};
  std::map<NodeId, Replica> replicas_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PEERS_PROBES_H_
