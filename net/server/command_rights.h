// The role that each server command needs, and the arguments that key prefixes restrict. A command
// that the table does not list needs an administrator. Data commands need no rows, because their
// own table has their keys and says whether they write.
#ifndef PAXOSSTORE_NET_SERVER_COMMAND_RIGHTS_H_
#define PAXOSSTORE_NET_SERVER_COMMAND_RIGHTS_H_

#include <cstdint>
#include <string_view>

#include "net/server/options.h"

namespace paxosstore::net {

// The arguments of a command that select keys or channels.
enum class NamedBy : uint8_t {
  kNothing,
  kFirstArgument,
  kAllArguments,
  kPatterns,     // Each argument is a glob pattern. No argument selects all names.
  kMatchOption,  // The pattern follows the option MATCH, as in SCAN.
  kServer,       // The server selects any key, so a user with key prefixes may not run the command.
};

struct CommandRights {
  std::string_view name;  // "ping", or "client|list" for a subcommand
  UserRole role;
  NamedBy named_by = NamedBy::kNothing;
};

// Returns the row of the command with this lower-case name, or null if there is none.
const CommandRights* FindCommandRights(std::string_view name);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_COMMAND_RIGHTS_H_
