// Publishes a message to the subscribers on all loops of all nodes. Call these functions on the
// loop of `core`. Messages from one loop arrive in the order of the calls. `kind` is kChannel for
// PUBLISH and kShardChannel for SPUBLISH.
#ifndef PAXOSSTORE_NET_SERVER_PUBLISH_H_
#define PAXOSSTORE_NET_SERVER_PUBLISH_H_

#include <cstdint>
#include <string>

#include "core/model/attached_messages.h"
#include "net/server/core.h"

namespace paxosstore::net {

// Publishes a message of `client`, and returns the number of its receivers in the cluster. The
// client's next reply is delayed until all loops of this node have delivered the message and the
// relay is not congested.
int64_t PublishMessage(ServerCore& core, ServerClient& client, SubscriptionKind kind,
                       const std::string& channel, const std::string& message);

// Publishes the messages that arrive in the reply of a script (core/model/attached_messages.h), as
// if the script's client had sent them by PUBLISH.

// Draws a value for Command::submission.
uint64_t NewSubmission(ServerCore& core);

// Returns whether `result` is the remembered result of a client's other attempt. `submission` is
// that of the first command of this attempt.
bool IsOfOtherAttempt(const Result& result, uint64_t submission);

// Takes `reply` out of its envelope, if it has one, and publishes the messages unless `is_repeat`.
// Call this also if the client has gone, because its script has taken effect.
void PublishAttached(ServerCore& core, ServerClient& client, bool is_repeat, model::Reply& reply);
// Removes the attached messages from the result of a single script, and publishes them unless the
// result was remembered from another attempt than `submission`.
void PublishAttached(ServerCore& core, ServerClient& client, uint64_t submission, Result& result);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PUBLISH_H_
