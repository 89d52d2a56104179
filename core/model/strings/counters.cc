// INCR, DECR, INCRBY, DECRBY, INCRBYFLOAT. All keep the key's expiry.
#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>

#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

Reply Add(Keyspace& keys, const std::string& key, int64_t amount) {
  const KeyEntry* before = keys.Find(key);
  if (HoldsOther(before, KeyType::kString)) return WrongTypeError();
  const std::optional<int64_t> value =
      before == nullptr ? 0 : ParseInt64(ReadString(keys.elements(), *before));
  if (!value.has_value()) return NotAnIntegerError();
  int64_t sum = 0;
  if (__builtin_add_overflow(*value, amount, &sum)) return OverflowError();
  keys.Put(key).value = std::to_string(sum);
  return Reply::Integer(sum);
}

Reply EvaluateIncr(const Command& command, Keyspace& keys) { return Add(keys, command.args[0], 1); }

Reply EvaluateDecr(const Command& command, Keyspace& keys) {
  return Add(keys, command.args[0], -1);
}

Reply EvaluateIncrby(const Command& command, Keyspace& keys) {
  std::optional<int64_t> amount = ParseInt64(command.args[1]);
  if (!amount.has_value()) return NotAnIntegerError();
  return Add(keys, command.args[0], *amount);
}

Reply EvaluateDecrby(const Command& command, Keyspace& keys) {
  std::optional<int64_t> amount = ParseInt64(command.args[1]);
  if (!amount.has_value()) return NotAnIntegerError();
  // INT64_MIN cannot be negated.
  if (*amount == std::numeric_limits<int64_t>::min())
    return Reply::Error("ERR decrement would overflow");
  return Add(keys, command.args[0], -*amount);
}

Reply EvaluateIncrbyfloat(const Command& command, Keyspace& keys) {
  const KeyEntry* before = keys.Find(command.args[0]);
  if (HoldsOther(before, KeyType::kString)) return WrongTypeError();
  std::optional<long double> value = 0.0L;
  if (before != nullptr) value = ParseLongDouble(ReadString(keys.elements(), *before));
  std::optional<long double> amount = ParseLongDouble(command.args[1]);
  if (!value.has_value() || !amount.has_value()) return NotAFloatError();
  long double sum = *value + *amount;
  if (!std::isfinite(sum)) return NanOrInfinityError();
  std::string& text = keys.Put(command.args[0]).value;
  text = FormatLongDouble(sum);
  return Reply::Bulk(text);
}

}  // namespace

std::span<const CommandSpec> Counters() {
  static constexpr CommandSpec kRows[] = {
      {"decr", 2, kGrowFast, 1, 1, 1, CommandGroup::kString, "1.0.0",
       "Subtracts one from an integer", EvaluateDecr},
      {"decrby", 3, kGrowFast, 1, 1, 1, CommandGroup::kString, "1.0.0",
       "Subtracts a number from an integer", EvaluateDecrby},
      {"incr", 2, kGrowFast, 1, 1, 1, CommandGroup::kString, "1.0.0", "Adds one to an integer",
       EvaluateIncr},
      {"incrby", 3, kGrowFast, 1, 1, 1, CommandGroup::kString, "1.0.0",
       "Adds a number to an integer", EvaluateIncrby},
      {"incrbyfloat", 3, kGrowFast, 1, 1, 1, CommandGroup::kString, "2.6.0",
       "Adds a number to a decimal fraction", EvaluateIncrbyfloat},
  };
  return kRows;
}

}  // namespace paxosstore::model
