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
// Cuts links so that each node reaches only its two neighbours in a ring. With five nodes, each
// then sees a different majority. With three nodes, one link is cut instead. `variant` selects the
// ring or the link.
void MakeRing(World& world, uint32_t variant);

// Returns the approximate size of the message on the wire, in bytes.
uint64_t WireSize(const Message& message);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_NETWORK_VERBS_H_
