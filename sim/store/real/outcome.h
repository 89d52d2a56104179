// Derives from a reply whether its command was executed.
#ifndef PAXOSSTORE_SIM_STORE_REAL_OUTCOME_H_
#define PAXOSSTORE_SIM_STORE_REAL_OUTCOME_H_

#include "core/model/reply.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::paxsim::real {

// Returns whether the command was executed (even with an error such as WRONGTYPE), was certainly
// not executed, or has an unknown outcome. Recognizes the error prefixes of our nodes
// (net/server/outcome.h) and of Redis.
sim::Fate FateOf(const model::Reply& reply);

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_OUTCOME_H_
