// RENAME, RENAMENX, COPY. The destination gets the expiry time of the source.
#include <cstdint>
#include <optional>

#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

Reply EvaluateRename(const Command& command, Keyspace& keys) {
  if (keys.Find(command.args[0]) == nullptr) return NoSuchKeyError();
  keys.Rename(command.args[0], command.args[1]);
  return Reply::Ok();
}

Reply EvaluateRenamenx(const Command& command, Keyspace& keys) {
  if (keys.Find(command.args[0]) == nullptr) return NoSuchKeyError();
  if (keys.Find(command.args[1]) != nullptr) return Reply::Integer(0);
  keys.Rename(command.args[0], command.args[1]);
  return Reply::Integer(1);
}

Reply EvaluateCopy(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  bool replace = false;
  for (size_t i = 2; i < args.size(); ++i) {
    if (EqualsIgnoreCase(args[i], "replace")) {
      replace = true;
    } else if (EqualsIgnoreCase(args[i], "db") && i + 1 < args.size()) {
      const std::optional<int64_t> database = ParseInt64(ArgAt(args, ++i));
      if (!database.has_value()) return NotAnIntegerError();
      // A key can be copied only within its own database.
      const std::string_view object = keys.ObjectOf(args[0]);
      const std::string_view own =
          object.starts_with(kDatabaseMarker) ? object.substr(kDatabaseMarker.size()) : "0";
      if (std::to_string(*database) != own) return Reply::Error("ERR DB index is out of range");
    } else {
      return SyntaxError();
    }
  }
  if (args[0] == args[1]) {
    return Reply::Error("ERR source and destination objects are the same");
  }
  if (keys.Find(args[0]) == nullptr) return Reply::Integer(0);
  if (keys.Find(args[1]) != nullptr && !replace) return Reply::Integer(0);
  keys.Copy(args[0], args[1]);
  return Reply::Integer(1);
}

}  // namespace

std::span<const CommandSpec> Renaming() {
  static constexpr CommandSpec kRows[] = {
      {"copy", -3, kGrow, 1, 2, 1, CommandGroup::kGeneric, "6.2.0", "Copies a key", EvaluateCopy},
      {"rename", 3, kWrite, 1, 2, 1, CommandGroup::kGeneric, "1.0.0", "Renames a key",
       EvaluateRename},
      {"renamenx", 3, kWriteFast, 1, 2, 1, CommandGroup::kGeneric, "1.0.0",
       "Renames a key unless the new name is taken", EvaluateRenamenx},
  };
  return kRows;
}

}  // namespace paxosstore::model
