// What a client can tell from one reply.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_REPLIES_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_REPLIES_H_

#include <string_view>

#include "core/model/reply.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim::resp {

// Returns what `reply` says about the attempt that it answers (the table of errors in
// net/README.md).
Fate FateOf(const model::Reply& reply);

// Returns true if `reply` is an error whose text begins with `prefix`.
bool IsError(const model::Reply& reply, std::string_view prefix);

// Returns true if `shape` is empty, or `reply` fits one of its alternatives, which "|" separates.
// An alternative is one of "+TEXT" (a simple string), "$TEXT" (a bulk string), ":NUMBER", "-PREFIX"
// (an error), "*LENGTH" (an array or a map, whose keys count too) and "_" (null). Without the part
// in capitals it fits any reply of its type.
bool HasShape(const model::Reply& reply, std::string_view shape);

// Converts a RESP2 reply to the lower-case `command` into the form that RESP3 gives it, which is
// the form that a history needs. Covers the commands of sim/store/clients/workload/commands.
model::Reply AsResp3(std::string_view command, model::Reply reply);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_REPLIES_H_
