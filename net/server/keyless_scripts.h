// Runs scripts without keys. They belong to no object, so the node runs them as it parses them.
#ifndef PAXOSSTORE_NET_SERVER_KEYLESS_SCRIPTS_H_
#define PAXOSSTORE_NET_SERVER_KEYLESS_SCRIPTS_H_

#include <string>
#include <variant>
#include <vector>

#include "core/model/command.h"

namespace paxosstore::net {

// Like model::ParseCommand, but a script without keys gets a fresh random seed, and a time from the
// wall clock that is later than that of all earlier such scripts in this process. Thread-safe.
std::variant<model::Command, model::Reply> ParseClientCommand(std::vector<std::string> argv);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_KEYLESS_SCRIPTS_H_
