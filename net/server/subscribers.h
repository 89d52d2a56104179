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
int64_t Deliver(ServerCore& core, const std::string& channel, const std::string& message);

// Closes and counts the connections of all subscribers, which is the only way to tell Redis clients
// that they have missed messages. Returns their number.
size_t DisconnectSubscribers(ServerCore& core);

// False if this node has lost its majority, so that subscribers would miss what most clients
// publish. REQUIRES: the server has started.
bool MayHaveSubscribers(const ServerCore& core);
// Disconnects the subscribers, and logs it, unless MayHaveSubscribers.
void CheckSubscribers(ServerCore& core);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SUBSCRIBERS_H_
