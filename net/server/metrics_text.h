// The page /metrics. docs/MONITORING.md explains its metrics.
#ifndef PAXOSSTORE_NET_SERVER_METRICS_TEXT_H_
#define PAXOSSTORE_NET_SERVER_METRICS_TEXT_H_

#include <string>

#include "net/server/figures.h"

namespace paxosstore::net {

// Formats the statistics of the server and of the shards that the node holds.
std::string MetricsText(const ServerCore& core, const ServerFigures& figures,
                        const BackendSnapshot& snapshot);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_METRICS_TEXT_H_
