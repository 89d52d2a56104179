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
  Duration within;  // Zero means that there is no bound.
  Ratio share{1, 1};
};

// Reports a violation to `judge`. An operation without an answer counts as too slow.
void CheckLatency(const LatencyBound& bound, const History& history, Judge* judge);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LATENCY_BOUND_H_
