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
// allowed. A client that protected mode excludes may run nothing. Roles and key prefixes are
// checked later (user_limits.h).
bool MayRun(const ServerCore& core, const Session& session, const std::vector<std::string>& argv);
// Returns the error for a command that MayRun has refused. If the reason is protected mode, it also
// marks the session for closing.
model::Reply RefuseCommand(ServerCore& core, Session& session);

// Returns whether a client at the numeric `address` is served without a login.
bool IsTrusted(const ServerOptions& options, const std::string& address);
// Logs a warning if the node has no users although other machines can reach it at `host`.
void WarnIfWithoutPassword(const ServerCore& core, const std::string& host);
// Gives the session the name and the rights of the user `name`. An empty name logs it out.
void SetUser(const ServerCore& core, Session& session, const std::string& name);

// Returns the session's request size limits. They are small before AUTH, so that an unauthenticated
// client cannot make the node use much memory.
RequestLimits LimitsFor(const Session& session, const ServerOptions& options);

// Returns whether a RESP2 client may run `command` while it subscribes to channels. Most commands
// are forbidden, because the client could not distinguish their replies from published messages.
bool IsForListeners(std::string_view command);
model::Reply OnlyForListenersError(std::string_view command);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PERMISSIONS_H_
