// Draws the next operations of a simulated client. The drawn operations have only a kind, an object
// and commands; the client fills in the other fields when an operation begins.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_PLAN_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_PLAN_H_

#include <cstdint>
#include <deque>
#include <vector>

#include "sim/store/clients/workload/client_session.h"

namespace paxosstore::sim {

using ClientPlan = std::deque<ScriptedOperation>;

// Draws the client's next operation, or several that belong together, such as WATCH and EXEC.
// `number` is the operation number of the first one. The written values are made unique with
// `unique` and the 7 numbers after it. `must_read[i]` is true if the client has to read object i
// before it writes it.
ClientPlan DrawPlan(const ClientSession& session, uint64_t number, uint64_t unique,
                    const std::vector<bool>& must_read);
// Draws the per-object operations that complete a KEYS or FLUSHALL. `objects` are the objects that
// the listing with operation number `number` has found.
ClientPlan DrawAfterListing(const ClientSession& session, uint64_t number,
                            const std::vector<uint32_t>& objects);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_CLIENT_PLAN_H_
