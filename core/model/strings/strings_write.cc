// SET and its variants, APPEND, SETRANGE.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <variant>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/model/arguments.h"
#include "core/model/command_table.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/limits.h"
#include "core/model/number.h"
#include "core/model/options.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

// Returns the expiry time that a SET-like command specifies, in Unix milliseconds, or an error
// reply.
std::variant<int64_t, Reply> ExpireTime(const Command& command, std::string_view text,
                                        TimeUnit unit, const Keyspace& keys) {
  std::optional<int64_t> amount = ParseInt64(text);
  if (!amount.has_value()) return NotAnIntegerError();
  if (!unit.absolute && !keys.now_ms().has_value()) return NoTimeError();
  std::optional<int64_t> ms;
  if (*amount > 0) ms = ToAbsoluteMs(*amount, unit, keys.now_ms().value_or(0));
  if (!ms.has_value()) return ExpireTimeError(command.spec->name);
  return *ms;
}

// Writes the value. If the expiry time has already passed, deletes the key instead.
void Write(Keyspace& keys, const std::string& key, const std::string& value,
           int64_t expires_at_ms) {
  if (expires_at_ms != 0 && IsPast(expires_at_ms, keys)) {
    keys.Erase(key);
    return;
  }
  KeyEntry& entry = keys.Put(key);
  entry.value = value;
  entry.expires_at_ms = MUTATE(kExpiryInWholeSeconds, expires_at_ms, expires_at_ms / 1000 * 1000);
  DECISION_IF(expires_at_ms != 0, CurrentObject(), "lets key {} expire at {} ms; the time is {} ms",
              key, entry.expires_at_ms, keys.now_ms());
}

Reply ValueOrNull(Keyspace& keys, const KeyEntry* entry) {
  return entry == nullptr ? Reply::Null() : Reply::Bulk(ReadString(keys.elements(), *entry));
}

Reply SetWithTtl(const Command& command, Keyspace& keys, TimeUnit unit) {
  auto time = ExpireTime(command, command.args[1], unit, keys);
  if (auto* error = std::get_if<Reply>(&time)) return std::move(*error);
  Write(keys, command.args[0], command.args[2], std::get<int64_t>(time));
  return Reply::Ok();
}

[[gnu::flatten]] Reply EvaluateSet(const Command& command, Keyspace& keys) {
  const std::string& key = command.args[0];
  std::optional<StringOptions> options = ParseSetOptions(command.args, 2);
  if (!options.has_value()) return SyntaxError();
  int64_t expires_at_ms = 0;
  if (options->unit.has_value()) {
    auto time = ExpireTime(command, options->time, *options->unit, keys);
    if (auto* error = std::get_if<Reply>(&time)) return std::move(*error);
    expires_at_ms = std::get<int64_t>(time);
  }

  const KeyEntry* before = keys.Find(key);
  const bool compares = options->if_equal.has_value() || options->if_different.has_value();
  if ((options->get || compares) && HoldsOther(before, KeyType::kString)) return WrongTypeError();
  Reply reply = options->get ? ValueOrNull(keys, before) : Reply::Ok();
  const auto holds = [&](std::string_view value) {
    return before != nullptr && StringEquals(keys.elements(), *before, value);
  };
  const bool refused = (options->if_absent && before != nullptr) ||
                       (options->if_present && before == nullptr) ||
                       (options->if_equal.has_value() && !holds(*options->if_equal)) ||
                       (options->if_different.has_value() && holds(*options->if_different));
  if (refused) return options->get ? std::move(reply) : Reply::Null();
  // A key is deleted only when its expiry time has passed by more than the possible clock error.
  // KEEPTTL may therefore keep a time in the past, and that must not delete the key.
  const bool keeps = options->keep_ttl && before != nullptr;
  if (keeps) expires_at_ms = before->expires_at_ms;
  Write(keys, key, command.args[1], keeps ? 0 : expires_at_ms);
  if (keeps) keys.Put(key).expires_at_ms = expires_at_ms;
  return reply;
}

Reply EvaluateSetnx(const Command& command, Keyspace& keys) {
  if (keys.Find(command.args[0]) != nullptr) return Reply::Integer(0);
  Write(keys, command.args[0], command.args[1], 0);
  return Reply::Integer(1);
}

Reply EvaluateMset(const Command& command, Keyspace& keys) {
  if (command.args.size() % 2 != 0) return WrongArityError(command.spec->name);
  for (size_t i = 0; i < command.args.size(); i += 2) {
    Write(keys, command.args[i], ArgAt(command.args, i + 1), 0);
  }
  return Reply::Ok();
}

Reply EvaluateMsetnx(const Command& command, Keyspace& keys) {
  if (command.args.size() % 2 != 0) return WrongArityError(command.spec->name);
  for (size_t i = 0; i < command.args.size(); i += 2) {
    if (keys.Find(command.args[i]) != nullptr) return Reply::Integer(0);
  }
  EvaluateMset(command, keys);
  return Reply::Integer(1);
}

Reply EvaluateGetset(const Command& command, Keyspace& keys) {
  const KeyEntry* before = keys.Find(command.args[0]);
  if (HoldsOther(before, KeyType::kString)) return WrongTypeError();
  Reply reply = ValueOrNull(keys, before);
  Write(keys, command.args[0], command.args[1], 0);
  return reply;
}

Reply EvaluateGetdel(const Command& command, Keyspace& keys) {
  const KeyEntry* before = keys.Find(command.args[0]);
  if (HoldsOther(before, KeyType::kString)) return WrongTypeError();
  Reply reply = ValueOrNull(keys, before);
  keys.Erase(command.args[0]);
  return reply;
}

Reply EvaluateGetex(const Command& command, Keyspace& keys) {
  const std::string& key = command.args[0];
  std::optional<StringOptions> options = ParseGetexOptions(command.args, 1);
  if (!options.has_value()) return SyntaxError();
  // As in Redis, the key is looked up before the time is parsed, so an invalid time for an absent
  // key is not an error.
  const KeyEntry* entry = keys.Find(key);
  if (entry == nullptr) return Reply::Null();
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();

  Reply reply = Reply::Bulk(ReadString(keys.elements(), *entry));
  if (options->unit.has_value()) {
    auto time = ExpireTime(command, options->time, *options->unit, keys);
    if (auto* error = std::get_if<Reply>(&time)) return std::move(*error);
    if (IsPast(std::get<int64_t>(time), keys)) {
      keys.Erase(key);
    } else {
      keys.FindForChange(key)->expires_at_ms = std::get<int64_t>(time);
    }
  } else if (options->persist && entry->expires_at_ms != 0) {
    keys.FindForChange(key)->expires_at_ms = 0;
  }
  return reply;
}

Reply EvaluateAppend(const Command& command, Keyspace& keys) {
  const std::string& tail = command.args[1];
  const KeyEntry* before = keys.Find(command.args[0]);
  if (HoldsOther(before, KeyType::kString)) return WrongTypeError();
  uint64_t size = (before == nullptr ? 0 : LengthOf(*before)) + tail.size();
  // A fresh key takes any value that a client could send, as with SET.
  if (before != nullptr && CROSSES(kStringBytes, size > kValueBytesMax)) return TooLongError();
  WriteString(keys, command.args[0], size - tail.size(), tail);
  return Reply::Integer(static_cast<int64_t>(size));
}

Reply EvaluateSetrange(const Command& command, Keyspace& keys) {
  const std::string& bytes = command.args[2];
  std::optional<int64_t> offset = ParseInt64(command.args[1]);
  if (!offset.has_value()) return NotAnIntegerError();
  if (*offset < 0) return Reply::Error("ERR offset is out of range");

  const KeyEntry* before = keys.Find(command.args[0]);
  if (HoldsOther(before, KeyType::kString)) return WrongTypeError();
  size_t size = before == nullptr ? 0 : LengthOf(*before);
  if (bytes.empty()) return Reply::Integer(static_cast<int64_t>(size));
  uint64_t end = static_cast<uint64_t>(*offset) + bytes.size();
  if (CROSSES(kStringBytes, end > kValueBytesMax)) return TooLongError();
  WriteString(keys, command.args[0], static_cast<uint64_t>(*offset), bytes);
  return Reply::Integer(static_cast<int64_t>(std::max(size, end)));
}

}  // namespace

std::span<const CommandSpec> StringWrites() {
  static constexpr CommandSpec kRows[] = {
      {"append", 3, kGrowFast, 1, 1, 1, CommandGroup::kString, "2.0.0",
       "Adds bytes to the end of a value; creates the key", EvaluateAppend},
      {"getdel", 2, kWriteFast, 1, 1, 1, CommandGroup::kString, "6.2.0",
       "Returns the value and removes the key", EvaluateGetdel},
      {"getex", -2, kWriteFast, 1, 1, 1, CommandGroup::kString, "6.2.0",
       "Returns the value and sets or removes its expiry", EvaluateGetex},
      {"getset", 3, kGrowFast, 1, 1, 1, CommandGroup::kString, "1.0.0",
       "Sets the value and returns the previous one", EvaluateGetset},
      {"mset", -3, kGrow, 1, -1, 2, CommandGroup::kString, "1.0.1", "Sets several keys",
       EvaluateMset, 0, kNotAtomicAcrossTags},
      {"msetnx", -3, kGrow, 1, -1, 2, CommandGroup::kString, "1.0.1",
       "Sets several keys unless one of them exists", EvaluateMsetnx},
      {"psetex", 4, kGrow, 1, 1, 1, CommandGroup::kString, "2.6.0",
       "Sets the value and its time to live, in milliseconds", EvaluateWith<SetWithTtl, kPx>},
      {"set", -3, kGrow, 1, 1, 1, CommandGroup::kString, "1.0.0", "Sets the value", EvaluateSet, 0,
       "Also IFEQ and IFNE with a value to compare, as in Redis 8.4"},
      {"setex", 4, kGrow, 1, 1, 1, CommandGroup::kString, "2.0.0",
       "Sets the value and its time to live, in seconds", EvaluateWith<SetWithTtl, kEx>},
      {"setnx", 3, kGrowFast, 1, 1, 1, CommandGroup::kString, "1.0.0",
       "Sets the value unless the key exists", EvaluateSetnx},
      {"setrange", 4, kGrow, 1, 1, 1, CommandGroup::kString, "2.2.0",
       "Overwrites a part of the value, from an offset on", EvaluateSetrange},
  };
  return kRows;
}

}  // namespace paxosstore::model
