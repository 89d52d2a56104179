// Reads every key at the end of a run. A wrong state that no client has happened to read then
// still contradicts the reference model.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_FINAL_READS_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_FINAL_READS_H_

#include "sim/store/workload/workload_spec.h"
#include "sim/store/world/world.h"

namespace paxosstore::sim {

// Runs the world while it reads each object that has a history, and adds the reads to that history
// as operations of client 0. It stops at the first read that gets no answer: other oracles judge
// whether the store makes progress. Call it between events, when the clients have stopped.
void ReadAllKeys(World* world, const WorkloadSpec& spec);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_FINAL_READS_H_
