// Turns the outcome of a request into an error for the client. An error says "not done" only if the
// request has certainly had no effect.
#ifndef PAXOSSTORE_NET_SERVER_OUTCOME_H_
#define PAXOSSTORE_NET_SERVER_OUTCOME_H_

#include <optional>
#include <string_view>

#include "core/messages/request.h"
#include "core/model/reply.h"
#include "net/server/node_facts.h"
#include "net/server/options.h"

namespace paxosstore::net {

//   kRefused, a majority connected       OVERLOADED not done: ...
//   kRefused, no majority connected      CLUSTERDOWN not done: ...
//   kUnknown, kExpired                   UNKNOWN ...
// REQUIRES: result.outcome is not kOk.
model::Reply OutcomeError(const Result& result, bool quorum_reachable);

// The error for a command or a transaction on keys of several objects.
model::Reply CrossSlotError();

// Returns a redirection such as "MOVED 3999 10.0.0.2:7001" if ServerOptions::forward is false and
// this node does not hold `object`. It names the preferred node for the object.
std::optional<model::Reply> MovedError(const ServerOptions& options, const NodeFacts& node,
                                       std::string_view object);

// The error for a request that is refused without an attempt, because no quorum is reachable.
model::Reply ClusterDownError();
// The error for a command that admission control refuses (admission.h).
model::Reply OverloadedError();
// The error for a command that arrives during Server::Drain.
model::Reply ShuttingDownError();

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_OUTCOME_H_
