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

// Returns true for DEL, UNLINK, EXISTS, TOUCH, MGET and MSET.
bool CanFanOut(const model::Command& command);

// Submits the parts and merges their replies into one: a sum, the values in the order of the keys,
// or OK. If a part fails, the error says how much may have been done. `connection` becomes
// Request::connection. REQUIRES: CanFanOut(command).
void FanOut(Backend& backend, const model::Command& command, uint64_t connection, Answer answer);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_FAN_OUT_H_
