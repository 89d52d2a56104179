// What a client may send: before its password, as another node, and while it listens to channels.
#ifndef PAXOSSTORE_NET_SERVER_PERMISSIONS_H_
#define PAXOSSTORE_NET_SERVER_PERMISSIONS_H_

#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "net/resp/request_parser.h"
#include "net/server/core.h"

namespace paxosstore::net {

// Before AUTH only what the table marks. Other nodes bring messages and do nothing else.
bool MayRun(const Session& session, const std::vector<std::string>& argv);
model::Reply NotAllowedError(const Session& session);

// Without a password nobody can make the node hold much.
RequestLimits LimitsFor(const Session& session, const ServerOptions& options);

// In RESP2 a client that listens could not tell replies from messages.
bool IsForListeners(std::string_view command);
model::Reply OnlyForListenersError(std::string_view command);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PERMISSIONS_H_
