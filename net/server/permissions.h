// Restricts what a client may send before it authenticates, when it is another node, and while it
// subscribes to channels.
#ifndef PAXOSSTORE_NET_SERVER_PERMISSIONS_H_
#define PAXOSSTORE_NET_SERVER_PERMISSIONS_H_

#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "net/resp/request_parser.h"
#include "net/server/core.h"

namespace paxosstore::net {

// Whether the session may run this command. Before AUTH, only commands with the flag no_auth are
// allowed. Other nodes may run only CLUSTER DELIVER.
bool MayRun(const Session& session, const std::vector<std::string>& argv);
model::Reply NotAllowedError(const Session& session);

// Returns the session's request size limits. They are small before AUTH, so that an unauthenticated
// client cannot make the node use much memory.
RequestLimits LimitsFor(const Session& session, const ServerOptions& options);

// Returns whether a RESP2 client may run `command` while it subscribes to channels. Most commands
// are forbidden, because the client could not distinguish their replies from published messages.
bool IsForListeners(std::string_view command);
model::Reply OnlyForListenersError(std::string_view command);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PERMISSIONS_H_
