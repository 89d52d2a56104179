// Adapts the workload of a swarm seed to RESP clients.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_SWARM_USE_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_SWARM_USE_H_

#include "sim/lib/kernel/sim_random.h"
#include "sim/store/clients/workload/workload_spec.h"

namespace paxosstore::sim {

// Switches on a random subset of the behaviours in WorkloadSpec::resp, and removes from `workload`
// what cannot be judged without the replicas' logs. Call it after the rest has been drawn.
void DrawRespUse(RandomStream& random, WorkloadSpec* workload);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_SWARM_USE_H_
