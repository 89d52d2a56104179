#include "net/server/server_command.h"

#include <algorithm>
#include <charconv>

#include "absl/strings/ascii.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/model/errors.h"
#include "core/model/name_map.h"

namespace paxosstore::net {

namespace {

using model::Reply;

// Builds the reply to a HELP subcommand, such as CLIENT HELP, from the command table.
Reply HelpOf(const ServerCommand& container) {
  const std::string name = absl::AsciiStrToUpper(std::string(container.name));
  std::vector<Reply> lines;
  lines.push_back(
      Reply::Simple(name + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:"));
  for (const ServerCommand& sub : container.subcommands) {
    lines.push_back(Reply::Simple(absl::AsciiStrToUpper(std::string(sub.name))));
    lines.push_back(Reply::Simple("    " + std::string(sub.summary)));
  }
  lines.push_back(Reply::Simple("HELP"));
  lines.push_back(Reply::Simple("    Print this help."));
  return Reply::Array(std::move(lines));
}

OptionalReply RunSubcommand(const ServerCommand& container, ServerCall& call) {
  const std::string& word = call.argv[1];
  for (const ServerCommand& sub : container.subcommands) {
    if (!SameWord(sub.name, word)) continue;
    if (!ArityFits(sub.arity, call.argv.size())) {
      return model::WrongArityError(std::string(container.name) + "|" + std::string(sub.name));
    }
    return sub.handler(call);
  }
  if (SameWord(word, "help") && call.argv.size() == 2) return HelpOf(container);
  return Reply::Error("ERR unknown subcommand '" + word.substr(0, 128) + "'. Try " +
                      absl::AsciiStrToUpper(std::string(container.name)) + " HELP.");
}

}  // namespace

bool ArityFits(int arity, size_t argc) {
  return arity >= 0 ? argc == static_cast<size_t>(arity) : argc >= static_cast<size_t>(-arity);
}

bool SameWord(std::string_view a, std::string_view b) {
  return a.size() == b.size() && std::equal(a.begin(), a.end(), b.begin(), [](char x, char y) {
           return absl::ascii_tolower(static_cast<unsigned char>(x)) ==
                  absl::ascii_tolower(static_cast<unsigned char>(y));
         });
}

std::optional<int64_t> ParseInteger(std::string_view text) {
  int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return value;
}

const ServerCommand* FindServerCommand(std::string_view name) {
  static const auto* const table = [] {
    auto* built = new model::NameMap<ServerCommand>();
    for (const ServerCommand& command : AllServerCommands()) built->Add(command);
    return built;
  }();
  return table->Find(name);
}

// A short PUBLISH that follows another PUBLISH is not a barrier: consecutive ones stay in order
// anyway, and the first has waited for all earlier commands. A long PUBLISH still waits, which
// bounds the bytes that a connection can add to a congested relay. The same holds for SPUBLISH.
// Consecutive changes of subscriptions stay in order too, and share their wait for the other nodes.
bool IsBarrier(const ServerCommand& command, const std::vector<std::string>& argv,
               const Session& session) {
  constexpr auto kShortPublishBytes = THRESHOLD(kShortPublishBytes, size_t{1} << 10);
  const auto both_end_with = [&](std::string_view suffix) {
    return command.name.ends_with(suffix) && session.last_command_name.ends_with(suffix) &&
           session.last_command_name.find('|') == std::string::npos;
  };
  if (both_end_with("subscribe")) return false;
  const bool continues_run = both_end_with("publish") && argv.size() == 3 &&
                             argv[1].size() + argv[2].size() <= kShortPublishBytes;
  if (PLANTED_BUG(kPublishOvertakesWrite) && command.name == "publish") return false;
  return command.barrier && !continues_run;
}

OptionalReply RunServerCommand(const ServerCommand& command, ServerCall& call) {
  if (!ArityFits(command.arity, call.argv.size())) return model::WrongArityError(command.name);
  const bool has_subcommand = !command.subcommands.empty() && call.argv.size() > 1;
  return has_subcommand ? RunSubcommand(command, call) : command.handler(call);
}

}  // namespace paxosstore::net
