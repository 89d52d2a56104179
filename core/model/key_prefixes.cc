#include "core/model/key_prefixes.h"

#include <algorithm>

#include "absl/strings/escaping.h"
#include "absl/strings/str_split.h"
#include "core/model/arguments.h"
#include "core/model/command_table.h"
#include "core/model/errors.h"
#include "core/model/glob.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

// The prefixes follow in hexadecimal, separated by spaces.
constexpr std::string_view kScriptLimitBegins = "#!key-prefixes";

// SORT reads the keys that result from replacing the first star in a pattern of BY or GET. A
// pattern without a star names no key.
std::optional<Reply> CheckSortWithin(const KeyPrefixes& prefixes,
                                     const std::vector<std::string>& args) {
  for (size_t i = 1; i + 1 < args.size(); ++i) {
    const bool stores = EqualsIgnoreCase(args[i], "store");
    if (!stores && !EqualsIgnoreCase(args[i], "by") && !EqualsIgnoreCase(args[i], "get")) continue;
    const std::string_view word = ArgAt(args, ++i);
    const size_t star = stores ? word.size() : word.find('*');
    if (star == word.npos) continue;
    if (auto error = CheckNameWithin(prefixes, word.substr(0, star))) return error;
  }
  return CheckNameWithin(prefixes, args[0]);
}

}  // namespace

bool IsWithin(const KeyPrefixes& prefixes, std::string_view name) {
  const auto begins_name = [name](const std::string& prefix) { return name.starts_with(prefix); };
  return prefixes.empty() || std::ranges::any_of(prefixes, begins_name);
}

std::optional<Reply> CheckNameWithin(const KeyPrefixes& prefixes, std::string_view name) {
  if (IsWithin(prefixes, name)) return std::nullopt;
  constexpr size_t kShownBytesMax = 128;
  return Reply::Error("NOPERM the key or channel '" + Quotable(name.substr(0, kShownBytesMax)) +
                      "' is outside this user's key_prefixes");
}

std::optional<Reply> CheckGlobWithin(const KeyPrefixes& prefixes, std::string_view pattern) {
  if (IsWithin(prefixes, LiteralPrefixOf(pattern))) return std::nullopt;
  return Reply::Error(
      "NOPERM this user must give a pattern that begins with one of its key_prefixes, such as '" +
      Quotable(prefixes.front()) + "*'");
}

std::optional<Reply> CheckCommandWithin(const KeyPrefixes& prefixes, const Command& command) {
  if (prefixes.empty()) return std::nullopt;
  if (command.spec->name == "sort" || command.spec->name == "sort_ro")
    return CheckSortWithin(prefixes, command.args);
  for (const std::string_view key : command.Keys()) {
    if (auto error = CheckNameWithin(prefixes, key)) return error;
  }
  return std::nullopt;
}

std::string LimitScript(const KeyPrefixes& prefixes, std::string_view source) {
  std::string limited(kScriptLimitBegins);
  for (const std::string& prefix : prefixes) limited += " " + absl::BytesToHexString(prefix);
  limited.append("\n").append(source);
  return limited;
}

KeyPrefixes TakeScriptLimit(std::string_view& source) {
  if (!source.starts_with(kScriptLimitBegins)) return {};
  const size_t begin = kScriptLimitBegins.size(), end = source.find('\n');
  if (end == source.npos) return {};
  KeyPrefixes prefixes;
  for (const absl::string_view hex : absl::StrSplit(
           absl::string_view(source.data() + begin, end - begin), ' ', absl::SkipEmpty())) {
    if (prefixes.size() == kKeyPrefixesMax) break;
    prefixes.push_back(absl::HexStringToBytes(hex));
  }
  source.remove_prefix(end + 1);
  return prefixes;
}

}  // namespace paxosstore::model
