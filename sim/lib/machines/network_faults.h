// Functions that disturb links, in addition to the partitions of Simulation.
#ifndef PAXOSSTORE_SIM_LIB_MACHINES_NETWORK_FAULTS_H_
#define PAXOSSTORE_SIM_LIB_MACHINES_NETWORK_FAULTS_H_

#include <paxsim/simulation.h>

#include <cstdint>

namespace paxsim {

// Blocks the link between the two nodes in both directions, or opens it again.
void SetLinkCut(Simulation& simulation, NodeId a, NodeId b, bool cut);
// Loses all frames in transit from and to the node.
void ResetConnections(Simulation& simulation, NodeId node);
// Adds `extra` to the latency between the two nodes. Zero ends the fault.
void SlowLink(Simulation& simulation, NodeId a, NodeId b, Duration extra);
// Limits the bandwidth of each link from the node. A value of 0 removes the limit.
void LimitBandwidth(Simulation& simulation, NodeId node, uint64_t bytes_per_second);
// Cuts links so that each node reaches only its two neighbours in a ring. With five nodes, each
// then sees a different majority. With three nodes, one link is cut instead. `variant` selects the
// ring or the link.
void MakeRing(Simulation& simulation, uint32_t variant);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_MACHINES_NETWORK_FAULTS_H_
