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

// Returns the error reply for a request that has failed. `quorum_reachable` selects between
// OVERLOADED and CLUSTERDOWN for a refused request. REQUIRES: result.outcome is not kOk.
//   kRefused with Result::for_good       ERR not done: ...
//   kRefused by a node that stops        LOADING not done: ...
//   kRefused, a majority connected       OVERLOADED not done: ...
//   kRefused, no majority connected      CLUSTERDOWN not done: ...
//   kUnknown, kExpired                   UNKNOWN ...
model::Reply OutcomeError(const Result& result, bool quorum_reachable);

// Returns the CROSSSLOT error, for a command or a transaction whose keys are in several objects.
model::Reply CrossSlotError();

// Returns a redirection such as "MOVED 3999 10.0.0.2:7001" if ServerOptions::forward is false and
// this node does not hold `object`. It names the preferred node for the object.
std::optional<model::Reply> MovedError(const ServerOptions& options, const NodeFacts& node,
                                       std::string_view object);

// The error for a request that is refused without an attempt, because no quorum is reachable.
model::Reply ClusterDownError();
// The error for a command that admission control refuses (admission.h).
model::Reply OverloadedError();
// Returns the error for a command that arrives while the server is shutting down.
model::Reply ShuttingDownError();

// Returns whether a request with one command is answered with an error.
inline bool IsFailure(const Result& result) {
  return result.outcome != Outcome::kOk || result.replies.at(0).kind == model::Reply::Kind::kError;
}

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_OUTCOME_H_
