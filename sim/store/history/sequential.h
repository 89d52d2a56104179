// Executes the operations of a history on the reference model (sim/store/reference), which is their
// sequential specification.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_SEQUENTIAL_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_SEQUENTIAL_H_

#include <optional>
#include <string>
#include <vector>

#include "sim/store/history/history.h"
#include "sim/store/reference/reference.h"

namespace paxosstore::sim {

// Returns the operation as the model takes it. The result points into `operation`.
reference::Step StepOf(const Operation& operation);

// Executes the operation's commands on `object`, one after another. Returns true if the operation
// can have got its replies; an unanswered operation accepts any. After false `object` is unchanged.
bool Replay(const Operation& operation, reference::Possibilities& object);

// Returns false if none of the operation's commands can change any state.
bool MayWrite(const Operation& operation);
// Returns true if one of the operation's commands may set an expiry, or otherwise needs the time.
bool UsesTime(const Operation& operation);
// Returns true if more than one state may be possible after the operation.
bool MayBranch(const Operation& operation);

// Describes the first command that the reference model does not know. Returns nothing if it knows
// all commands of the operations.
std::optional<std::string> FindUnknownCommand(const std::vector<Operation>& operations);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_SEQUENTIAL_H_
