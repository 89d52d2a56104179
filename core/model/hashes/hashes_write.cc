// HSET, HMSET, HSETNX, HDEL, HINCRBY, HINCRBYFLOAT. All keep the key's expiry.
#include <cmath>
#include <cstdint>
#include <optional>
#include <string>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/arguments.h"
#include "core/model/command_table.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/hashes/hash.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

// Sets the fields. Returns how many of them are new, or an error reply.
Reply EvaluateHset(const Command& command, Keyspace& keys) {
  if (command.args.size() % 2 == 0) return WrongArityError(command.spec->name);
  Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  int64_t added = 0;
  for (size_t i = 1; i < command.args.size(); i += 2) {
    added += hash.Put(command.args[i], ArgAt(command.args, i + 1)) ? 1 : 0;
  }
  return Reply::Integer(added);
}

Reply EvaluateHmset(const Command& command, Keyspace& keys) {
  const Reply added = EvaluateHset(command, keys);
  return added.kind == Reply::Kind::kError ? added : Reply::Ok();
}

Reply EvaluateHsetnx(const Command& command, Keyspace& keys) {
  Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  const bool there = hash.Get(command.args[1]).has_value();
  if (there && PLANTED_BUG(kRefusedFieldIsSet)) hash.Put(command.args[1], command.args[2]);
  if (there) {
    DECISION(CurrentObject(), "refuses to set field {}, which exists", command.args[1]);
    return Reply::Integer(0);
  }
  hash.Put(command.args[1], command.args[2], /*is_new=*/true);
  return Reply::Integer(1);
}

Reply EvaluateHdel(const Command& command, Keyspace& keys) {
  Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  int64_t removed = 0;
  for (size_t i = 1; i < command.args.size(); ++i) removed += hash.Delete(command.args[i]) ? 1 : 0;
  return Reply::Integer(removed);
}

Reply EvaluateHincrby(const Command& command, Keyspace& keys) {
  std::optional<int64_t> amount = ParseInt64(command.args[2]);
  if (!amount.has_value()) return NotAnIntegerError();
  Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  std::optional<int64_t> value = 0;
  const auto before = hash.Get(command.args[1]);
  if (before.has_value()) value = ParseInt64(*before);
  if (!value.has_value()) return Reply::Error("ERR hash value is not an integer");
  int64_t sum = 0;
  if (__builtin_add_overflow(*value, *amount, &sum)) return OverflowError();
  hash.Put(command.args[1], std::to_string(sum), !before.has_value());
  return Reply::Integer(sum);
}

Reply EvaluateHincrbyfloat(const Command& command, Keyspace& keys) {
  std::optional<long double> amount = ParseLongDouble(command.args[2]);
  if (!amount.has_value()) return NotAFloatError();
  if (!std::isfinite(*amount)) return Reply::Error("ERR value is NaN or Infinity");
  Hash hash(keys, command.args[0]);
  if (hash.wrong_type()) return WrongTypeError();
  std::optional<long double> value = 0.0L;
  const auto before = hash.Get(command.args[1]);
  if (before.has_value()) value = ParseLongDouble(*before);
  if (!value.has_value()) return Reply::Error("ERR hash value is not a float");
  const long double sum = *value + *amount;
  if (!std::isfinite(sum)) return NanOrInfinityError();
  std::string text = FormatLongDouble(sum);
  hash.Put(command.args[1], text, !before.has_value());
  return Reply::Bulk(std::move(text));
}

Reply EvaluateConvertHash(const Command& command, Keyspace& keys) {
  Hash hash(keys, command.args[0]);
  return Reply::Integer(!hash.wrong_type() && hash.ConvertSome() ? 1 : 0);
}

}  // namespace

Command ConvertHash(std::string key) {
  static constexpr CommandSpec kSpec = {
      "(convert a hash)", 2, kGrow, 1, 1, 1, CommandGroup::kHash, "1.1.0", "Moves some fields",
      EvaluateConvertHash};
  return {&kSpec, {std::move(key)}};
}

std::span<const CommandSpec> HashWrites() {
  static constexpr CommandSpec kRows[] = {
      {"hdel", -3, kWriteFast, 1, 1, 1, CommandGroup::kHash, "2.0.0",
       "Removes fields; with the last one, the key", EvaluateHdel},
      {"hincrby", 4, kGrowFast, 1, 1, 1, CommandGroup::kHash, "2.0.0",
       "Adds a number to an integer in a field", EvaluateHincrby},
      {"hincrbyfloat", 4, kGrowFast, 1, 1, 1, CommandGroup::kHash, "2.6.0",
       "Adds a number to a decimal fraction in a field", EvaluateHincrbyfloat},
      {"hmset", -4, kGrowFast, 1, 1, 1, CommandGroup::kHash, "2.0.0", "Sets several fields",
       EvaluateHmset},
      {"hset", -4, kGrowFast, 1, 1, 1, CommandGroup::kHash, "2.0.0",
       "Sets fields, and returns how many of them are new", EvaluateHset},
      {"hsetnx", 4, kGrowFast, 1, 1, 1, CommandGroup::kHash, "2.0.0",
       "Sets a field unless it exists", EvaluateHsetnx},
  };
  return kRows;
}

}  // namespace paxosstore::model
