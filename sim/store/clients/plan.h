// Draws the next operation of a RESP client.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_PLAN_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_PLAN_H_

#include <cstdint>
#include <vector>

#include "sim/store/clients/caller.h"

namespace paxosstore::sim::resp {

// Returns one operation, or the several operations of a pipeline. They have only a kind, an object,
// commands and a node. `number` is the operation number of the first one.
std::vector<ScriptedOperation> DrawOperations(Caller& caller, uint64_t number);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_PLAN_H_
