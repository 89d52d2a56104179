#include "net/server/user_limits.h"

#include <algorithm>
#include <charconv>
#include <span>

#include "absl/strings/str_cat.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/command_table.h"
#include "core/model/key_prefixes.h"
#include "core/model/script/script.h"
#include "net/server/command_rights.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

model::Reply NeedsRoleError(std::string_view command, UserRole role) {
  return model::Reply::Error(absl::StrCat("NOPERM this user has no permissions to run the '",
                                          std::string(command), "' command: it needs the role ",
                                          role == UserRole::kAdmin ? "admin" : "write"));
}

// Returns the pattern of a SCAN with these arguments. The last MATCH counts.
std::string_view MatchOptionOf(std::span<const std::string> args) {
  std::string_view pattern = "*";
  for (size_t i = 1; i + 1 < args.size(); i += 2) {
    if (SameWord(args[i], "match")) pattern = args[i + 1];
  }
  return pattern;
}

OptionalReply CheckNamedArguments(const model::KeyPrefixes& prefixes, NamedBy named_by,
                                  std::span<const std::string> args) {
  if (prefixes.empty() || named_by == NamedBy::kNothing) return std::nullopt;
  if (named_by == NamedBy::kServer)
    return model::Reply::Error(
        "NOPERM this command could reach keys outside this user's key_prefixes");
  if (named_by == NamedBy::kMatchOption)
    return model::CheckGlobWithin(prefixes, MatchOptionOf(args));
  const bool are_patterns = named_by == NamedBy::kPatterns;
  if (are_patterns && args.empty()) return model::CheckGlobWithin(prefixes, "*");
  const auto check = are_patterns ? model::CheckGlobWithin : model::CheckNameWithin;
  for (const std::string& arg : args) {
    if (OptionalReply error = check(prefixes, arg)) return error;
    if (named_by == NamedBy::kFirstArgument) break;
  }
  return std::nullopt;
}

// A command line that reaches no handler is allowed, so that it gets its usual error or help text.
OptionalReply LimitServerCommand(const User& user, const ServerCommand& command,
                                 std::span<const std::string> args) {
  std::string name(command.name);
  if (!command.subcommands.empty() && !args.empty()) {
    const auto sub = std::ranges::find_if(
        command.subcommands, [&](const ServerCommand& one) { return SameWord(one.name, args[0]); });
    if (sub == command.subcommands.end()) return std::nullopt;
    name.append("|").append(sub->name);
    args = args.subspan(1);
  } else if (command.handler == nullptr) {
    return std::nullopt;
  }
  const CommandRights* const rights = FindCommandRights(name);
  if (rights == nullptr) return NeedsRoleError(name, UserRole::kAdmin);
  if (user.role < rights->role) return NeedsRoleError(name, rights->role);
  return CheckNamedArguments(user.key_prefixes, rights->named_by, args);
}

// The script checks each command that it calls. Its KEYS are not checked here, because libraries
// also pass other strings in them. An EVALSHA that remains can only answer NOSCRIPT.
void LimitEval(const User& user, std::vector<std::string>& argv) {
  if (user.role == UserRole::kRead) argv[0] = "eval_ro";
  if (!user.key_prefixes.empty() && !PLANTED_BUG(kScriptIgnoresPrefixes))
    argv[1] = model::LimitScript(user.key_prefixes, argv[1]);
  DECISION(kWholeNode, "limits a script of user {} to: {}", user.name, argv[1]);
}

OptionalReply LimitDataCommand(const User& user, std::vector<std::string>& argv) {
  const model::CommandSpec* const spec = model::FindCommand(argv[0]);
  if (spec == nullptr || !model::ArityFits(*spec, argv.size())) return std::nullopt;
  if (spec->group == model::CommandGroup::kScripting) {
    if (!spec->name.starts_with("evalsha")) LimitEval(user, argv);
    return std::nullopt;
  }
  if (user.role == UserRole::kRead && (spec->flags & model::kFlagReadOnly) == 0)
    return NeedsRoleError(spec->name, UserRole::kWrite);
  if (user.key_prefixes.empty()) return std::nullopt;
  // The arguments may be large, so they are moved into the command for the check, and then moved
  // back.
  const std::span<std::string> args = std::span(argv).subspan(1);
  model::Command command{spec, std::vector<std::string>(args.size())};
  std::ranges::swap_ranges(command.args, args);
  OptionalReply error = model::CheckCommandWithin(user.key_prefixes, command);
  std::ranges::swap_ranges(command.args, args);
  return error;
}

}  // namespace

OptionalReply ApplyUserLimits(Session& session, std::vector<std::string>& argv) {
  const ServerCommand* const command = FindServerCommand(argv[0]);
  OptionalReply error = command == nullptr ? LimitDataCommand(*session.account, argv)
                                           : LimitServerCommand(*session.account, *command,
                                                                std::span(argv).subspan(1));
  if (!error.has_value()) return error;
  DECISION(kWholeNode, "refuses {} of user {}: {}", argv[0], session.user, *error);
  if (session.transaction.open) {
    session.transaction.broken = true;
  } else if (command == nullptr) {
    session.request_id.reset();  // Otherwise the next command would run under this id.
  } else if (command->name == "watch") {
    session.transaction.watch_failed = true;
  }
  return error;
}

// The hash is cryptographic, so that a user cannot compute a number that gives another user's id.
ClientId ClientIdOf(const Session& session, uint64_t number) {
  if (!IsLimited(session)) return ClientId(number);
  const std::string digest = model::Sha1Hex(absl::StrCat(number, " ", session.user));
  uint64_t id = 0;
  std::from_chars(digest.data(), digest.data() + 2 * sizeof(id), id, 16);
  return ClientId(std::max<uint64_t>(id & ~RequestId::kByReplica, 1));
}

}  // namespace paxosstore::net
