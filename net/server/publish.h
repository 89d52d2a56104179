// Publishes a message to the subscribers on all loops of all nodes. Call these functions on the
// loop of `core`. Messages from one loop arrive in the order of the calls. `kind` is kChannel for
// PUBLISH and kShardChannel for SPUBLISH.
#ifndef PAXOSSTORE_NET_SERVER_PUBLISH_H_
#define PAXOSSTORE_NET_SERVER_PUBLISH_H_

#include <cstdint>
#include <string>

#include "net/server/core.h"

namespace paxosstore::net {

// Publishes a message of `client`, and returns the number of its receivers in the cluster. The
// client's next reply is delayed until all loops of this node have delivered the message and the
// relay is not congested.
int64_t PublishMessage(ServerCore& core, ServerClient& client, SubscriptionKind kind,
                       const std::string& channel, const std::string& message);
// Publishes a message of `client` only at this node, and returns the number of its receivers here.
int64_t PublishLocally(ServerCore& core, ServerClient& client, const std::string& channel,
                       const std::string& message);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PUBLISH_H_
