// Executes the operations of a history on the reference model (sim/store/model/reference), which is
// their sequential specification.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_SEQUENTIAL_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_SEQUENTIAL_H_

#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/history/history.h"
#include "sim/store/model/reference/reference.h"

namespace paxosstore::sim {

// Converts `operation` into the input of the reference model. The result points into `operation`.
reference::Step StepOf(const Operation& operation);

// Executes the operation's commands on `object`, the possible states in the reference model.
// Returns true if the recorded replies are possible; an unanswered operation accepts any replies.
// If the result is false, `object` is unchanged.
bool Replay(const Operation& operation, reference::Possibilities& object);

// Returns true if at least one of the operation's commands can modify the object.
bool MayWrite(const Operation& operation);
// Returns true if one of the operation's commands may set an expiry, or otherwise needs the time.
bool UsesTime(const Operation& operation);
// Returns true if the operation may be nondeterministic, like SPOP or a command that sets an
// expiry, so that several states of the object are possible afterwards.
bool MayBranch(const Operation& operation);

// Describes the first operation with a command that the reference model does not support. Returns
// nullopt if there is none.
std::optional<std::string> FindUnknownCommand(const std::vector<Operation>& operations);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_SEQUENTIAL_H_
