// Operations on the clients of one loop that subscribe to channels or patterns. Call them on the
// loop of `core`.
#ifndef PAXOSSTORE_NET_SERVER_SUBSCRIBERS_H_
#define PAXOSSTORE_NET_SERVER_SUBSCRIBERS_H_

#include <cstddef>
#include <cstdint>
#include <string>

#include "net/server/core.h"

namespace paxosstore::net {

// Pushes a message to the subscribers of its channel. Returns how many times it was pushed.
int64_t Deliver(ServerCore& core, SubscriptionKind kind, const std::string& channel,
                const std::string& message);

// Ends all subscriptions of the connection `client`, and tells the other nodes without waiting.
void EndSubscriptions(ServerCore& core, uint64_t client);

// Closes the connections of all subscribers, which is the only way to notify Redis clients that
// they have missed messages. Adds their number to the counters and returns it.
size_t DisconnectSubscribers(ServerCore& core);

// Returns whether this node may serve pub/sub subscribers. It may not while it cannot reach a
// majority, because they would miss what most clients publish. REQUIRES: the server has started.
bool MayHaveSubscribers(const ServerCore& core);
// Disconnects the loop's subscribers and logs a warning if this node cannot reach a majority.
void CheckSubscribers(ServerCore& core);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SUBSCRIBERS_H_
