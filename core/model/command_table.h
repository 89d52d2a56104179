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
  kFlagRandom = 16,  // the command makes random choices (seed.h); not reported to clients
  kFlagWaits = 32,   // the command may block; reported to clients as "blocking"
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

// A function that executes one kind of command on `keys` and returns its reply. It must keep the
// contract of Evaluate (command.h). REQUIRES: the number of arguments fits the command's arity.
using EvaluateFn = Reply (*)(const Command& command, Keyspace& keys);

// A special value of CommandSpec::key_count: the keys are the first half of the arguments after the
// word STREAMS.
inline constexpr int kKeysAfterStreams = -1;
// A special value of CommandSpec::key_count: the argument after the last word STORE is a key.
inline constexpr int kKeyAfterStore = -2;

// The static description of one command: a row of the command table.
struct CommandSpec {
  std::string_view name;  // the command's name in lower case
  int arity = 0;          // number of words, including the name; -n means at least n
  uint8_t flags = 0;      // a bitwise OR of CommandFlag values
  // The position of the first key, where the command's name is at position 0. The value 0 means
  // that no key has a fixed position.
  int first_key = 0;
  // The position of the last key. A negative value counts from the end: -1 is the last argument.
  int last_key = 0;
  int key_step = 0;
  CommandGroup group = CommandGroup::kString;
  std::string_view
      since;  // the Redis version that introduced it; for our own commands, our version
  std::string_view summary;
  EvaluateFn evaluate = nullptr;
  // The position of the numkeys argument, which gives the number of keys that follow it, or 0 if
  // there is none. May also be kKeysAfterStreams or kKeyAfterStore.
  int key_count = 0;
  // Describes how the command differs from Redis 7.0, for docs/COMMANDS.md; empty if it does not.
  std::string_view differs = {};
  // The lines of the reply to the HELP subcommand; empty if the command has no subcommands.
  std::string_view help = {};
};

// Looks up a command by name, ignoring case. Returns null if there is none.
const CommandSpec* FindCommand(std::string_view name);
// Returns all commands in name order.
std::span<const CommandSpec> AllCommands();
// Returns true if a command line of `argc` words, the name included, has the right length.
bool ArityFits(const CommandSpec& spec, size_t argc);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_COMMAND_TABLE_H_
