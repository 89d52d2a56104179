// Turns the outcome of a request into an error for the client. It says "not done" only if this is
// certain.
#ifndef PAXOSSTORE_NET_SERVER_OUTCOME_H_
#define PAXOSSTORE_NET_SERVER_OUTCOME_H_

#include <optional>
#include <string_view>

#include "core/model/reply.h"
#include "core/replica/request.h"
#include "net/server/node_facts.h"
#include "net/server/options.h"

namespace paxosstore::net {

//   kRefused, a majority connected       OVERLOADED not done: ...
//   kRefused, no majority connected      CLUSTERDOWN not done: ...
//   kUnknown, kExpired                   UNKNOWN ...
// REQUIRES: result.outcome is not kOk.
model::Reply OutcomeError(const Result& result, bool quorum_reachable);

// For a command, or a transaction, on keys of several objects.
model::Reply CrossSlotError();

// "MOVED 3999 10.0.0.2:7001", if the client has to ask the node that serves the object first:
// ServerOptions::pass_on is false, and this node does not hold it.
std::optional<model::Reply> MovedError(const ServerOptions& options, const NodeFacts& node,
                                       std::string_view object);

// For a request that was refused before it was tried.
model::Reply ClusterDownError();
// See admission.h.
model::Reply OverloadedError();
// See Server::Drain.
model::Reply ShuttingDownError();

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_OUTCOME_H_
