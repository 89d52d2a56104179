// Decides whether a load balancer should send clients to this node.
#ifndef PAXOSSTORE_NET_SERVER_READINESS_H_
#define PAXOSSTORE_NET_SERVER_READINESS_H_

#include <optional>
#include <string>

#include "net/server/core.h"

namespace paxosstore::net {

// Returns why the node cannot serve all keys or has lost data, or else nullopt. The failure of a
// shard is not among the reasons, because it stops the node at once. REQUIRES: the server has
// started.
std::optional<std::string> WhyNotReady(const ServerCore& core, const BackendSnapshot& snapshot);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_READINESS_H_
