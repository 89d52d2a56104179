// Passes the calls of a client to the oracles that need more information than the history has.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CALL_CHECKS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CALL_CHECKS_H_

#include <deque>

#include "sim/store/clients/workload/client_call.h"

namespace paxosstore::sim {

// Runs the oracles for EXEC, pipelines and future tokens on `call`, which has just ended, and
// reports violations to the world's judge. `calls` are all calls of the same client, oldest first.
void CheckEndedCall(World& world, const std::deque<ClientCall>& calls, const ClientCall& call);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CALL_CHECKS_H_
