// A probe is the query by which a forwarder learns whether a replica is alive
// (core/peers/failure_detector.h). It accompanies a forwarded write, which may wait long for disks.
#ifndef PAXOSSTORE_CORE_FORWARD_PROBES_H_
#define PAXOSSTORE_CORE_FORWARD_PROBES_H_

#include <cstdint>
#include <string>

#include "core/messages/message.h"
#include "core/peers/failure_detector.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// The reserved query id (ForwardQuery::round) that marks a liveness probe and its answer. No client
// request uses this id.
inline constexpr uint64_t kProbeRound = 0;

// The settings of a forwarder's failure detector.
inline constexpr FailureDetector::Options kForwarderDetection{
    .timeout_min = Milliseconds(1),
    .timeout_max = Milliseconds(200),
    .ignores_stalls = true,
    .pauses = {Milliseconds(50), Seconds(1)}};

// Sends a liveness probe to `node` if `detector` needs one, unless the node is so far away that a
// probe would hardly speed up a failover. `object` is any object that the node holds, and `usual`
// is the time that the node normally needs for a request.
void SendProbe(FailureDetector& detector, Network& network, NodeId node, const std::string& object,
               Duration usual, Instant now);

// Reports a message from `from` to the detector, as the answer to a probe if it is one. Call this
// for every message, even one for this node's own replica.
void ReportMessage(FailureDetector& detector, NodeId from, const Message& message, Instant now);

// Returns whether a liveness probe to `node` has timed out without any message from that node.
bool HasMissedProbe(const FailureDetector& detector, NodeId node, Instant now);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_PROBES_H_
