// Draws the next operation of a RESP client.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_PLAN_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_PLAN_H_

#include <cstdint>
#include <vector>

#include "sim/store/clients/caller.h"

namespace paxosstore::sim::resp {

// Draws the client's next operation, or all operations of its next pipeline. Only their fields
// `kind`, `object`, `commands` and `node` are set; the client fills in the others when an operation
// begins. `number` is the client's sequence number of the first one, which keys the random choices.
std::vector<ScriptedOperation> DrawOperations(Caller& caller, uint64_t number);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_PLAN_H_
