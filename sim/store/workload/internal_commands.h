// The server implements WATCH, KEYS and FLUSHALL with commands that Redis clients do not have.
// Simulated clients send those commands too, but their histories have public commands with the same
// meaning, so that any checker of Redis commands can judge them. These functions translate.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_INTERNAL_COMMANDS_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_INTERNAL_COMMANDS_H_

#include <optional>
#include <string>
#include <vector>

#include "core/model/command.h"
#include "core/model/reply.h"
#include "sim/store/workload/workload_spec.h"

namespace paxosstore::sim {

// Returns the commands that are sent for an operation with the public `commands`.
std::vector<model::Command> CommandsToSend(OperationKind kind,
                                           const std::vector<model::Command>& commands);
// Returns the replies to the public `commands` that follow from the `replies` to CommandsToSend.
// Returns nothing if a list of keys is incomplete.
std::optional<std::vector<model::Reply>> RepliesToRecord(
    OperationKind kind, const std::vector<model::Command>& commands,
    std::vector<model::Reply> replies);

// Parses a public command. REQUIRES: it is valid.
model::Command PublicCommand(std::vector<std::string> words);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_INTERNAL_COMMANDS_H_
