// Oracle "latency bound": a share of all operations is answered within a time, as the clients
// measure it. The store promises no such bound in general; a scenario states one for its incident.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_LATENCY_BOUND_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_LATENCY_BOUND_H_

#include "core/runtime/time.h"
#include "sim/kernel/sim_random.h"

namespace paxosstore::sim {

class History;
class Judge;

struct LatencyBound {
  static constexpr char kName[] = "latency bound";
  // The time within which `share` of all operations must be answered. Zero disables the check.
  Duration within;
  Ratio share{1, 1};
};

// Reports a failure to `judge` if too few operations of `history` were answered within `bound`. An
// operation without an answer counts as too slow.
void CheckLatency(const LatencyBound& bound, const History& history, Judge* judge);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LATENCY_BOUND_H_
