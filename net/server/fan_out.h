// Splits a command on keys of several objects into one request per object. This is not atomic:
// another client may see that only some parts are done, and a failure may leave some parts done. It
// is used only for commands whose parts have the same meaning alone, and only if
// ServerOptions::fan_out allows it.
#ifndef PAXOSSTORE_NET_SERVER_FAN_OUT_H_
#define PAXOSSTORE_NET_SERVER_FAN_OUT_H_

#include "core/model/command.h"
#include "net/server/backend.h"
#include "net/server/core.h"

namespace paxosstore::net {

// Returns whether `command` may be split into one request per object, which is the case for DEL,
// UNLINK, EXISTS, TOUCH, MGET and MSET.
bool CanFanOut(const model::Command& command);

// Splits the multi-key `command` into one request per object, submits them, and passes the merged
// reply to `answer`: a sum, the values in key order, or OK. If a part fails, the error says how
// much may have been done. REQUIRES: CanFanOut(command).
void FanOut(const ServerCore& core, const Session& session, const model::Command& command,
            Answer answer);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_FAN_OUT_H_
