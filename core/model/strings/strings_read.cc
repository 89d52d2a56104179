// GET, MGET, STRLEN, GETRANGE.
#include <algorithm>
#include <optional>

#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/reply_budget.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

Reply EvaluateGet(const Command& command, Keyspace& keys) {
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();
  return entry == nullptr ? Reply::Null() : Reply::Bulk(ReadString(keys.elements(), *entry));
}

// A key of another type counts as absent.
Reply EvaluateMget(const Command& command, Keyspace& keys) {
  std::vector<Reply> items;
  items.reserve(command.args.size());
  ReplyBudget budget;
  for (const std::string& key : command.args) {
    const KeyEntry* entry = keys.Find(key);
    const bool is_string = entry != nullptr && entry->type == KeyType::kString;
    items.push_back(is_string ? Reply::Bulk(ReadString(keys.elements(), *entry)) : Reply::Null());
    if (!budget.Take(items.back())) return ReplyBudget::Error();
  }
  return Reply::Array(std::move(items));
}

Reply EvaluateStrlen(const Command& command, Keyspace& keys) {
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();
  return Reply::Integer(entry == nullptr ? 0 : static_cast<int64_t>(LengthOf(*entry)));
}

// Also evaluates SUBSTR. Both ends are inclusive; negative ones count from the string's end.
Reply EvaluateGetrange(const Command& command, Keyspace& keys) {
  std::optional<int64_t> start = ParseInt64(command.args[1]);
  std::optional<int64_t> end = ParseInt64(command.args[2]);
  if (!start.has_value() || !end.has_value()) return NotAnIntegerError();
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (entry == nullptr) return Reply::Bulk("");
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();

  // Two negative indexes in the wrong order select nothing, even if both would be clamped to 0
  // below.
  if (*start < 0 && *end < 0 && *start > *end) return Reply::Bulk("");
  int64_t size = static_cast<int64_t>(LengthOf(*entry));
  int64_t from = std::max<int64_t>(*start < 0 ? *start + size : *start, 0);
  int64_t to = std::max<int64_t>(*end < 0 ? *end + size : *end, 0);
  to = std::min(to, size - 1);
  if (from > to) return Reply::Bulk("");
  return Reply::Bulk(ReadString(keys.elements(), *entry, static_cast<size_t>(from),
                                static_cast<size_t>(to - from + 1)));
}

}  // namespace

std::span<const CommandSpec> StringReads() {
  static constexpr CommandSpec kRows[] = {
      {"get", 2, kReadFast, 1, 1, 1, CommandGroup::kString, "1.0.0", "Returns the value",
       EvaluateGet},
      {"getrange", 4, kRead, 1, 1, 1, CommandGroup::kString, "2.4.0", "Returns a part of the value",
       EvaluateGetrange},
      {"mget", -2, kReadFast, 1, -1, 1, CommandGroup::kString, "1.0.0",
       "Returns the values of several keys", EvaluateMget, 0, kNotAtomicAcrossTags},
      {"strlen", 2, kReadFast, 1, 1, 1, CommandGroup::kString, "2.2.0",
       "Returns the length of the value", EvaluateStrlen},
      {"substr", 4, kRead, 1, 1, 1, CommandGroup::kString, "1.0.0", "Returns a part of the value",
       EvaluateGetrange},
  };
  return kRows;
}

}  // namespace paxosstore::model
