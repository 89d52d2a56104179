// Draws what a simulated client does next. The results have only a kind, an object and commands;
// the client adds the rest when an operation begins.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_PLAN_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_PLAN_H_

#include <cstdint>
#include <deque>
#include <vector>

#include "sim/store/workload/client_session.h"

namespace paxosstore::sim {

using ClientPlan = std::deque<ScriptedOperation>;

// Returns one operation, or several that belong together. The first one will have the client's
// operation number `number`. Their values are made unique with `unique` and the 7 numbers after it.
// `must_read` tells for each object whether the client has to read it before it writes.
ClientPlan DrawPlan(const ClientSession& session, uint64_t number, uint64_t unique,
                    const std::vector<bool>& must_read);
// Returns the steps of KEYS or FLUSHALL for the objects that the listing with this operation number
// has found.
ClientPlan DrawAfterListing(const ClientSession& session, uint64_t number,
                            const std::vector<uint32_t>& objects);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_CLIENT_PLAN_H_
