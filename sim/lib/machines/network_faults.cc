#include "sim/lib/machines/network_faults.h"

namespace paxsim {

void SetLinkCut(Simulation& simulation, NodeId a, NodeId b, bool cut) {
  simulation.network().SetBlocked(a, b, cut);
  simulation.network().SetBlocked(b, a, cut);
}

void ResetConnections(Simulation& simulation, NodeId node) {
  for (const NodeId other : simulation.nodes()) {
    if (other == node) continue;
    simulation.network().ResetConnection(node, other);
    simulation.network().ResetConnection(other, node);
  }
}

void SlowLink(Simulation& simulation, NodeId a, NodeId b, Duration extra) {
  simulation.network().SetExtraLatency(a, b, extra);
  simulation.network().SetExtraLatency(b, a, extra);
}

void LimitBandwidth(Simulation& simulation, NodeId node, uint64_t bytes_per_second) {
  for (const NodeId other : simulation.nodes()) {
    if (other != node) simulation.network().SetBandwidth(node, other, bytes_per_second);
  }
}

void MakeRing(Simulation& simulation, uint32_t variant) {
  const auto nodes = static_cast<uint32_t>(simulation.nodes().size());
  for (uint32_t i = 0; i < nodes; ++i) {
    for (uint32_t j = 0; j < i; ++j) {
      const uint32_t apart = i - j;  // The distance in the other direction is nodes - apart.
      bool cut = nodes == 3 ? 3 - i - j == variant % 3 : apart != 1 && apart != nodes - 1;
      if (nodes == 5 && variant % 2 == 1) cut = !cut;  // This gives the ring 1-3-5-2-4.
      SetLinkCut(simulation, NodeId(i + 1), NodeId(j + 1), cut);
    }
  }
}

}  // namespace paxsim
