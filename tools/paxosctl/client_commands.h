// Converts an object's state into the commands that a client could send to create it, and says what
// is missing from it.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_CLIENT_COMMANDS_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_CLIENT_COMMANDS_H_

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "core/model/rebuild.h"
#include "net/admin/newest_objects.h"

namespace paxosstore::admin {

using model::Words;

// Calls `visit` with each command that recreates `object`. Strings and hashes use standard Redis
// commands, and tables use the TABLE commands. The commands remove each key first. Returns DataLoss
// if a row is malformed.
absl::Status ForEachCommand(const NewestObject& object,
                            absl::FunctionRef<void(const Words&)> visit);

// Returns lines that tell the operator what is lost of `object`, or none if it is complete.
std::vector<std::string> DescribeLosses(const NewestObject& object);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_CLIENT_COMMANDS_H_
