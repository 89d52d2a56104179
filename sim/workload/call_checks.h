// Hands the calls of a client to the oracles that judge more than a history shows.
#ifndef PAXOSSTORE_SIM_WORKLOAD_CALL_CHECKS_H_
#define PAXOSSTORE_SIM_WORKLOAD_CALL_CHECKS_H_

#include <deque>

#include "sim/workload/call.h"

namespace paxosstore::sim {

// `call` has just ended. `calls` are all calls of its client, in the order in which they began.
void CheckEndedCall(World& world, const std::deque<Call>& calls, const Call& call);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_WORKLOAD_CALL_CHECKS_H_
