// Functions that disturb links, in addition to the partitions of World.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_NETWORK_VERBS_H_
#define PAXOSSTORE_SIM_STORE_WORLD_NETWORK_VERBS_H_

#include <cstdint>

#include "core/messages/message.h"
#include "sim/store/world/world.h"

namespace paxosstore::sim {

// Blocks the link between the two nodes in both directions, or opens it again.
void SetLinkCut(World& world, NodeId a, NodeId b, bool cut);
// Loses all frames in transit from and to the node.
void ResetConnections(World& world, NodeId node);
// Adds `extra` to the latency between the two nodes. Zero ends the fault.
void SlowLink(World& world, NodeId a, NodeId b, Duration extra);
// Limits the bandwidth of each link from the node. A value of 0 removes the limit.
void LimitBandwidth(World& world, NodeId node, uint64_t bytes_per_second);
// Each node reaches only its two neighbours in a ring. So each sees a majority, and with five nodes
// no two see the same one. In a cluster of three, two nodes do not reach each other. `variant`
// selects the ring.
void MakeRing(World& world, uint32_t variant);

// Returns the approximate size of the message on the wire, in bytes.
uint64_t WireSize(const Message& message);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_NETWORK_VERBS_H_
