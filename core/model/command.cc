#include "core/model/command.h"

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_split.h"
#include "core/base/check.h"
#include "core/model/attached_messages.h"
#include "core/model/command_table.h"
#include "core/model/errors.h"
#include "core/model/key_versions.h"
#include "core/model/keyspace.h"
#include "core/model/move_marker.h"
#include "core/model/number.h"
#include "core/model/object_dump.h"
#include "core/model/options.h"
#include "core/model/script/repeated_script.h"
#include "core/model/sources.h"
#include "core/model/streams/stream_options.h"

namespace paxosstore::model {

namespace {

bool HasOneKey(const CommandSpec& spec) {
  return spec.first_key == 1 && spec.last_key == 1 && spec.key_count == 0;
}

// Returns the number of keys at the fixed positions that the command table specifies.
size_t FixedKeys(const Command& command) {
  const CommandSpec& spec = *command.spec;
  if (spec.first_key == 0) return 0;
  const int argc = static_cast<int>(command.args.size()) + 1;
  const int last = spec.last_key < 0 ? argc + spec.last_key : spec.last_key;
  return static_cast<size_t>((last - spec.first_key) / spec.key_step + 1);
}

std::span<const std::string> KeyAfterStore(std::span<const std::string> args) {
  for (size_t i = args.size(); i-- > 1;) {
    if (EqualsIgnoreCase(args[i - 1], "store")) return args.subspan(i, 1);
  }
  return {};
}

// Returns the keys that follow a numkeys argument or a keyword. Returns no keys if the arguments
// are invalid.
std::span<const std::string> CountedKeys(const Command& command) {
  const std::span<const std::string> args = command.args;
  if (command.spec->key_count == kKeyAfterStore) return KeyAfterStore(args.subspan(1));
  if (command.spec->key_count == kKeysAfterStreams) return StreamKeysOf(args);
  const auto at = static_cast<size_t>(command.spec->key_count);
  if (at == 0 || at > args.size()) return {};
  const int64_t count = ParseInt64(args[at - 1]).value_or(0);
  if (count < 0 || count > std::ssize(args) - static_cast<int64_t>(at)) return {};
  return args.subspan(at, static_cast<size_t>(count));
}

// Builds the reply to a HELP subcommand, such as XGROUP HELP. HELP has no key, so it is answered
// during parsing.
Reply HelpOf(const CommandSpec& spec, size_t argc) {
  if (argc != 2) return WrongArityError(std::string(spec.name) + "|help");
  const std::string name = absl::AsciiStrToUpper({spec.name.data(), spec.name.size()});
  std::vector<Reply> lines;
  lines.push_back(
      Reply::Simple(name + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:"));
  for (absl::string_view line :
       absl::StrSplit(absl::string_view(spec.help.data(), spec.help.size()), '\n')) {
    lines.push_back(Reply::Simple(std::string(line)));
  }
  lines.push_back(Reply::Simple("HELP"));
  lines.push_back(Reply::Simple("    Print this help."));
  return Reply::Array(std::move(lines));
}

// Returns whether a blocking command names valid ends (LEFT or RIGHT, MIN or MAX), if it takes any.
bool HasGoodEnds(const Command& command) {
  const std::span<const std::string> args = command.args;
  if (command.spec->key_count > 0) {
    const bool of_list = command.spec->group == CommandGroup::kList;
    PopFromFirst pop;
    return !ParsePopFromFirst(args.subspan(1), of_list ? "left" : "min", of_list ? "right" : "max",
                              pop)
                .has_value();
  }
  const auto is_end = [](const std::string& word) {
    return EqualsIgnoreCase(word, "left") || EqualsIgnoreCase(word, "right");
  };
  return command.spec->name != "blmove" || (is_end(args[2]) && is_end(args[3]));
}

}  // namespace

size_t Command::KeyCount() const {
  return HasOneKey(*spec) ? 1 : FixedKeys(*this) + CountedKeys(*this).size();
}

std::string_view Command::Key(size_t index) const {
  if (HasOneKey(*spec) && !args.empty()) return args[0];
  const size_t fixed = FixedKeys(*this);
  if (index >= fixed) return CountedKeys(*this)[index - fixed];
  const size_t position =
      static_cast<size_t>(spec->first_key) + index * static_cast<size_t>(spec->key_step);
  CHECK_LE(position, args.size());
  return args[position - 1];
}

std::vector<std::string_view> Command::Keys() const {
  std::vector<std::string_view> keys(KeyCount());
  for (size_t i = 0; i < keys.size(); ++i) keys[i] = Key(i);
  return keys;
}

bool Command::MayWrite() const { return (spec->flags & kFlagWrite) != 0; }
bool Command::MayGrow() const { return (spec->flags & kFlagDenyOom) != 0; }

std::optional<int64_t> Command::WaitMs() const {
  if ((spec->flags & kFlagWaits) == 0) return std::nullopt;
  if (spec->group != CommandGroup::kStream) {
    // A command with invalid arguments does not block, so its error is returned at once.
    if (!HasGoodEnds(*this)) return std::nullopt;
    return ParseWaitMs(spec->key_count > 0 ? args.front() : args.back());
  }
  StreamReadOptions options;
  const bool good = !ParseStreamRead(args, /*of_group=*/MayWrite(), options).has_value();
  return good ? options.wait_ms : std::nullopt;
}

std::variant<Command, Reply> ParseCommand(std::vector<std::string> argv) {
  Command command;
  if (std::optional<Reply> reply = ParseCommandInto(argv, command)) return *std::move(reply);
  return command;
}

std::optional<Reply> ParseCommandInto(std::span<std::string> argv, Command& command) {
  CHECK(!argv.empty());
  const CommandSpec* spec = FindCommand(argv[0]);
  if (spec == nullptr) return UnknownCommandError(argv);
  const bool asks_help =
      !spec->help.empty() && argv.size() > 1 && EqualsIgnoreCase(argv[1], "help");
  if (asks_help) return HelpOf(*spec, argv.size());
  if (!ArityFits(*spec, argv.size())) return WrongArityError(spec->name);
  command.spec = spec;
  command.seed = command.submission = 0;
  command.has_blocked = false;
  command.args.resize(argv.size() - 1);
  std::ranges::swap_ranges(command.args, argv.subspan(1));
  if (command.KeyCount() > 0) return std::nullopt;
  // The command has no keys, so its reply does not depend on any state. Evaluate it on an empty
  // state to get the reply, which is usually an error.
  ObjectState none;
  ElementOverlay nothing;
  return Evaluate(command, none, nothing).reply;
}

std::variant<Command, Reply> ParseForwarded(std::vector<std::string> argv) {
  CHECK(!argv.empty());
  static const CommandSpec* const kInternal[] = {
      LookAt("").spec,           ListKeys("", "", 0).spec,  ClearObject("").spec,
      CountKeysOf("").spec,      FieldsFrom("", "").spec,   LevelsOf({}).spec,
      DumpObject("", 0, 0).spec, FieldsPage("", 0, 0).spec, ConvertHash("").spec,
      DumpPage("", 0, 0).spec,   MoveMarker("", 0).spec,    &kRepeatedScript};
  for (const CommandSpec* own : kInternal) {
    if (argv[0] != own->name) continue;
    if (!ArityFits(*own, argv.size())) return WrongArityError(own->name);
    return Command{own, {argv.begin() + 1, argv.end()}};
  }
  return ParseCommand(std::move(argv));
}

Evaluation Evaluate(const Command& command, ObjectState& state, ElementOverlay& elements,
                    std::string_view object) {
  Keyspace keys(state, elements, object);
  Reply reply = keys.Run(command);
  if (command.submission != 0) AttachMessages({command.submission, {}}, reply);
  return keys.Finish(std::move(reply));
}

std::string ContentOf(ObjectState& state, ElementOverlay& elements, std::string_view key) {
  KeyTable keys(state, elements);
  const KeyEntry* const entry = keys.Find(key);
  if (entry == nullptr) return "";
  return HasExpired(*entry, state) ? "" : WatchedContent(state, *entry);
}

}  // namespace paxosstore::model
