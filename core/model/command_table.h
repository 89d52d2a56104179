// The table of data commands: what COMMAND tells clients about each, and the function that
// evaluates it. Each family of commands has its own rows (commands/families.h).
//
// The numbers and flags are those of Redis 7.0. Commands on tables are our own. Commands that are
// not about keys (PING, HELLO ...) are in net/server.
#ifndef PAXOSSTORE_CORE_MODEL_COMMAND_TABLE_H_
#define PAXOSSTORE_CORE_MODEL_COMMAND_TABLE_H_

#include <cstdint>
#include <span>
#include <string_view>

#include "core/model/command.h"
#include "core/model/keyspace.h"

namespace paxosstore::model {

// The flags of COMMAND INFO, as bits.
enum CommandFlag : uint8_t {
  kFlagWrite = 1,
  kFlagReadOnly = 2,
  kFlagDenyOom = 4,
  kFlagFast = 8,
  kFlagRandom = 16,  // picks at random (seed.h); not reported to clients
  kFlagWaits = 32,   // reported as "blocking"; the timeout is the first or last argument
};

enum class CommandGroup : uint8_t {
  kGeneric,
  kString,
  kHash,
  kList,
  kSet,
  kSortedSet,
  kStream,
  kTable,
  kScripting
};
// Returns "generic", "string", "hash", "list", "set", "sorted_set", "stream", "table" or
// "scripting". This is the group in COMMAND DOCS and, prefixed with @, the ACL category (which is
// "keyspace" for generic).
std::string_view ToString(CommandGroup group);

// REQUIRES: the number of arguments fits the arity. See Evaluate for what it may do.
using EvaluateFn = Reply (*)(const Command& command, Keyspace& keys);

// A special value of CommandSpec::key_count: the keys are the first half of the arguments after the
// word STREAMS.
inline constexpr int kKeysAfterStreams = -1;
// A special value of CommandSpec::key_count: the argument after the last word STORE is a key.
inline constexpr int kKeyAfterStore = -2;

struct CommandSpec {
  std::string_view name;  // lower case
  int arity = 0;          // includes the name; -n means at least n
  uint8_t flags = 0;      // CommandFlag bits
  int first_key = 0;      // the command name is at position 0; 0 here means "none"
  int last_key = 0;       // negative: counted from the end, -1 is the last argument
  int key_step = 0;
  CommandGroup group = CommandGroup::kString;
  std::string_view
      since;  // the Redis version that introduced it; for our own commands, our version
  std::string_view summary;
  EvaluateFn evaluate = nullptr;
  int key_count = 0;              // position of the numkeys argument, which the keys follow
  std::string_view differs = {};  // differences from Redis 7.0, for docs/COMMANDS.md
  std::string_view help = {};     // the lines of the HELP reply, if there are subcommands
};

// Looks up a command by name, ignoring case. Returns null if there is none.
const CommandSpec* FindCommand(std::string_view name);
// Returns all commands in name order.
std::span<const CommandSpec> AllCommands();
// Returns true if a command line of `argc` words, the name included, has the right length.
bool ArityFits(const CommandSpec& spec, size_t argc);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_COMMAND_TABLE_H_
