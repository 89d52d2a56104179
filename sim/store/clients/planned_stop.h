// Oracle "a planned stop loses nothing" (docs/OPERATIONS.md, "Stopping a node").
//
// While the promise holds, a connection reports a request as not done if the node ends the
// connection without a reply. If the request was executed, the history or a ledger then shows it.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_PLANNED_STOP_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_PLANNED_STOP_H_

#include <optional>
#include <string>

#include "core/model/reply.h"
#include "sim/store/clients/cluster_facts.h"

namespace paxosstore::sim::resp {

// Returns true if a planned operation has taken place from `since` until now, under the conditions
// in which it must lose nothing: no fault, a majority without the stopped node, and time to drain.
bool IsPlannedOnlySince(const ClusterFacts& cluster, Instant since);

// Describes the violation if `reply`, to a request that was sent at `since`, reports an unknown
// outcome that only a planned operation can have caused. Otherwise returns nullopt.
std::optional<std::string> FindNeedlessUnknown(const ClusterFacts& cluster, Instant since,
                                               const model::Reply& reply);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_PLANNED_STOP_H_
