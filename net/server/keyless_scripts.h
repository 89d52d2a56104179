// Runs scripts without keys. They belong to no object, so the node runs them during parsing.
#ifndef PAXOSSTORE_NET_SERVER_KEYLESS_SCRIPTS_H_
#define PAXOSSTORE_NET_SERVER_KEYLESS_SCRIPTS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/command.h"

namespace paxosstore::net {

struct ServerCore;

bool IsScriptCommand(std::string_view name);
inline bool IsKeylessScript(const std::vector<std::string>& argv) {
  return argv.size() > 2 && std::string_view(argv[2]) == "0" && IsScriptCommand(argv[0]);
}

// If `argv` is a script without keys and `database` is one object, gives the script a placeholder
// key. It then runs on that object, and can use all keys of the database.
void BindScriptToDatabase(const ServerCore& core, uint32_t database,
                          std::vector<std::string>& argv);

// Parses `argv` into `command` as model::ParseCommandInto does, or returns an error reply. A script
// without keys is run at once, and its reply is returned instead. Such a script gets a fresh random
// seed, and a wall-clock time later than that of all earlier ones at this node. `core` is that of
// the calling loop. The caller must publish the messages in a script's reply (publish.h).
std::optional<model::Reply> ParseClientCommand(ServerCore& core, std::vector<std::string>& argv,
                                               model::Command& command);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_KEYLESS_SCRIPTS_H_
