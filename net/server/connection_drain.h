// What a stopping node does with the further commands of its open connections.
//
// Client libraries reconnect when a connection ends, but pass an error reply on to the application.
// Also, a worker that has just popped a job needs a few more commands to record that it has the
// job. So the node serves for a short time, and then ends each connection between two replies.
#ifndef PAXOSSTORE_NET_SERVER_CONNECTION_DRAIN_H_
#define PAXOSSTORE_NET_SERVER_CONNECTION_DRAIN_H_

#include "net/server/core.h"

namespace paxosstore::net {

// Returns whether bytes that arrive now are discarded. REQUIRES: core.draining_since is set.
bool DrainDiscardsInput(const ServerCore& core);
// Returns whether a command that was received is refused. REQUIRES: core.draining_since is set.
bool DrainRefusesCommands(const ServerCore& core);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CONNECTION_DRAIN_H_
