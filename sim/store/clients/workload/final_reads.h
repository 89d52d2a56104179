// Reads every key at the end of a run. A wrong state that no client has happened to read then
// still contradicts the reference model.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_FINAL_READS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_FINAL_READS_H_

#include "sim/store/clients/workload/workload_spec.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

// Reads all keys of each object that clients have used, running the simulation meanwhile, and adds
// the reads to the history as operations of client 0. Stops at the first read that gets no answer,
// because other oracles check liveness. Call it between events, when the clients have stopped.
void ReadAllKeys(World* world, const WorkloadSpec& spec);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_FINAL_READS_H_
