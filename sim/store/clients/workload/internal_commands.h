// The server implements WATCH, KEYS and FLUSHALL with commands that Redis clients do not have.
// Simulated clients send those commands too, but their histories have public commands with the same
// meaning, so that any checker of Redis commands can judge them. These functions translate.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_INTERNAL_COMMANDS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_INTERNAL_COMMANDS_H_

#include <optional>
#include <string>
#include <vector>

#include "core/model/command.h"
#include "core/model/reply.h"
#include "sim/store/clients/workload/workload_spec.h"

namespace paxosstore::sim {

// Translates the Redis `commands` of an operation into the commands that the store receives. They
// differ only for kWatch, kKeys and kClear, which use internal commands.
std::vector<model::Command> CommandsToSend(OperationKind kind,
                                           const std::vector<model::Command>& commands);
// Translates the store's `replies` to the result of CommandsToSend back into replies to the Redis
// `commands`, for the history. Returns nullopt if the store's list of keys is incomplete.
std::optional<std::vector<model::Reply>> RepliesToRecord(
    OperationKind kind, const std::vector<model::Command>& commands,
    std::vector<model::Reply> replies);

// Parses `words`, a Redis command name and its arguments. REQUIRES: the command is valid.
model::Command PublicCommand(std::vector<std::string> words);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_INTERNAL_COMMANDS_H_
