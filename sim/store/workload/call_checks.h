// Passes the calls of a client to the oracles that need more information than the history has.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_CALL_CHECKS_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_CALL_CHECKS_H_

#include <deque>

#include "sim/store/workload/client_call.h"

namespace paxosstore::sim {

// Checks `call`, which has just ended. `calls` are all calls of its client, in the order in which
// they began.
void CheckEndedCall(World& world, const std::deque<ClientCall>& calls, const ClientCall& call);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_CALL_CHECKS_H_
