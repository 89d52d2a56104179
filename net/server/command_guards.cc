#include "net/server/command_guards.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "core/model/attached_messages.h"
#include "net/server/command_rights.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

using model::Reply;

// Returns whether a server command may change anything that other clients see. A command that
// readers may not run is assumed to do so, unless it is listed here.
bool HasSharedEffect(const ServerCommand& command, const std::vector<std::string>& argv) {
  constexpr std::string_view kHarmless[] = {"client|no-evict", "client|once",     "cluster|backup",
                                            "cluster|dump",    "cluster|restore", "config|get",
                                            "slowlog|get",     "slowlog|len"};
  std::string name(command.name);
  if (!command.subcommands.empty() && argv.size() > 1) name += "|" + absl::AsciiStrToLower(argv[1]);
  const CommandRights* const rights = FindCommandRights(name);
  return (rights == nullptr || rights->role != UserRole::kRead) &&
         std::ranges::count(kHarmless, name) == 0;
}

bool ReadsOrWritesKeys(const ServerCommand& command) {
  return command.flags.starts_with("readonly") || command.flags.starts_with("write");
}

OptionalReply GuardDatabase(Session& session, const ServerCommand* command) {
  const bool is_watch = command != nullptr && command->name == "watch";
  if (command != nullptr && !is_watch && !ReadsOrWritesKeys(*command)) return std::nullopt;
  session.transaction.broken |= session.transaction.open;
  session.transaction.watch_failed |= is_watch;
  if (!session.transaction.open && !is_watch) session.request_id.reset();
  return Reply::Error(
      "ERR not done: the last SELECT of this connection has failed; select a database from 0 to "
      "15");
}

OptionalReply GuardRequestId(Session& session, const ServerCommand* command,
                             const std::vector<std::string>& argv) {
  const bool is_valid = session.request_id->IsNamedByClient();
  if (session.transaction.open) {
    session.transaction.broken |= !is_valid;
  } else if (command == nullptr && !is_valid) {
    session.request_id.reset();
    return Reply::Error("ERR not done: the CLIENT ONCE before this command has failed");
  } else if (command != nullptr && HasSharedEffect(*command, argv)) {
    session.request_id.reset();
    return CannotBeNamedError("this command, because no object would remember it");
  } else if (command != nullptr && ReadsOrWritesKeys(*command)) {
    session.request_id.reset();
  }
  return std::nullopt;
}

}  // namespace

void PresumeFailure(Session& session, const std::vector<std::string>& argv) {
  // This function runs for every command, and both names below have six letters.
  if (argv[0].size() != 6) return;
  if (SameWord(argv[0], "select")) {
    // A transaction may select the database that it already has.
    session.select_failed |= !session.transaction.open || argv.size() != 2 ||
                             ParseInteger(argv[1]) != int64_t{session.database};
  } else if (SameWord(argv[0], "client") && argv.size() > 1 && SameWord(argv[1], "once")) {
    session.request_id = RequestId();
  }
}

OptionalReply GuardCommand(Session& session, const std::vector<std::string>& argv) {
  const ServerCommand* const command = FindServerCommand(argv[0]);
  if (session.select_failed) {
    if (OptionalReply error = GuardDatabase(session, command)) return error;
  }
  return session.request_id.has_value() ? GuardRequestId(session, command, argv) : std::nullopt;
}

OptionalReply CheckNamedTransaction(const Transaction& transaction, const NodeFacts& node) {
  // A retry on a new connection lacks the WATCH. If the first attempt was aborted or lost, the
  // retry would write values that rest on an outdated read.
  if (!transaction.watched.empty())
    return CannotBeNamedError("WATCH, which a retry would lack; use a script or SET with IFEQ");
  bool writes = false, publishes = false;
  for (const Transaction::Queued& queued : transaction.commands) {
    writes |= queued.data.has_value() && queued.data->MayWrite();
    publishes |= model::HasMessages(queued.reply);
    if (queued.argv.empty()) continue;
    const ServerCommand& command = *FindServerCommand(queued.argv[0]);
    if (command.name.ends_with("publish")) {
      publishes = true;
    } else if (HasSharedEffect(command, queued.argv)) {
      return CannotBeNamedError("a transaction that contains " + std::string(command.name));
    }
  }
  if (publishes && !writes)
    return CannotBeNamedError("a transaction that publishes and writes no key");
  if (publishes && node.data_formats.now < model::kDataFormatOfAttachedMessages)
    return CannotBeNamedError("a transaction that publishes, until all nodes are upgraded");
  return std::nullopt;
}

Reply CannotBeNamedError(std::string_view what) {
  return Reply::Error("ERR not done: CLIENT ONCE cannot be used with " + std::string(what));
}

}  // namespace paxosstore::net
