// Publishes the messages that arrive in the reply of a script (core/model/attached_messages.h), as
// if the script's client had sent them by PUBLISH.
#ifndef PAXOSSTORE_NET_SERVER_SCRIPT_MESSAGES_H_
#define PAXOSSTORE_NET_SERVER_SCRIPT_MESSAGES_H_

#include <cstdint>

#include "core/model/attached_messages.h"
#include "net/server/core.h"

namespace paxosstore::net {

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

#endif  // PAXOSSTORE_NET_SERVER_SCRIPT_MESSAGES_H_
