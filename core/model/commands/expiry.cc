// TTL and EXPIRE in their units, PERSIST.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/model/command_table.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/options.h"

namespace paxosstore::model {
namespace {

// The replies of TTL and related commands when there is no time to report.
constexpr int64_t kNoKey = -2;
constexpr int64_t kNoExpiry = -1;

struct ExpireConditions {
  bool if_none = false;     // NX
  bool if_any = false;      // XX
  bool if_later = false;    // GT
  bool if_earlier = false;  // LT
};

// Parses the conditions in args[2...]. Returns an error reply, or nullopt on success.
std::optional<Reply> ParseConditions(const std::vector<std::string>& args, ExpireConditions& out) {
  for (size_t i = 2; i < args.size(); ++i) {
    if (EqualsIgnoreCase(args[i], "nx")) {
      out.if_none = true;
    } else if (EqualsIgnoreCase(args[i], "xx")) {
      out.if_any = true;
    } else if (EqualsIgnoreCase(args[i], "gt")) {
      out.if_later = true;
    } else if (EqualsIgnoreCase(args[i], "lt")) {
      out.if_earlier = true;
    } else {
      return UnsupportedOptionError(args[i]);
    }
  }
  if (out.if_none && (out.if_any || out.if_later || out.if_earlier))
    return Reply::Error("ERR NX and XX, GT or LT options at the same time are not compatible");
  if (out.if_later && out.if_earlier)
    return Reply::Error("ERR GT and LT options at the same time are not compatible");
  return std::nullopt;
}

// Returns whether the conditions allow the new expiry time. A key without expiry counts as expiring
// infinitely late.
bool Hold(const ExpireConditions& conditions, const KeyEntry& entry, int64_t at_ms) {
  bool has_expiry = entry.expires_at_ms != 0;
  if (conditions.if_none && has_expiry) return false;
  if (conditions.if_any && !has_expiry) return false;
  if (conditions.if_later && (!has_expiry || at_ms <= entry.expires_at_ms)) return false;
  if (conditions.if_earlier && has_expiry && at_ms >= entry.expires_at_ms) return false;
  return true;
}

Reply SetExpiry(const Command& command, Keyspace& keys, TimeUnit unit) {
  const std::string& key = command.args[0];
  ExpireConditions conditions;
  if (auto error = ParseConditions(command.args, conditions)) return std::move(*error);
  std::optional<int64_t> amount = ParseInt64(command.args[1]);
  if (!amount.has_value()) return NotAnIntegerError();
  if (!unit.absolute && !keys.now_ms().has_value()) return NoTimeError();
  std::optional<int64_t> at_ms = ToAbsoluteMs(*amount, unit, keys.now_ms().value_or(0));
  if (!at_ms.has_value()) return ExpireTimeError(command.spec->name);

  const KeyEntry* entry = keys.Find(key);
  if (entry == nullptr || !Hold(conditions, *entry, *at_ms)) return Reply::Integer(0);
  // The time 0 has passed even if the present time is unknown. Stored, it would mean "never".
  if (*at_ms == 0 || IsPast(*at_ms, keys)) {
    keys.Erase(key);
  } else {
    keys.SplitIfLarge(*keys.FindForChange(key)).expires_at_ms = *at_ms;
  }
  return Reply::Integer(1);
}

// Rounds to the nearest second, and half a second up, as Redis does.
int64_t ToSeconds(int64_t ms) { return ms / 1000 + (ms % 1000 >= 500 ? 1 : 0); }

// Returns the expiry time in Unix milliseconds, or kNoKey or kNoExpiry.
int64_t ExpiresAt(const Command& command, Keyspace& keys) {
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (entry == nullptr) return kNoKey;
  return entry->expires_at_ms == 0 ? kNoExpiry : entry->expires_at_ms;
}

Reply Remaining(const Command& command, Keyspace& keys, bool in_seconds) {
  const int64_t at_ms = ExpiresAt(command, keys);
  if (at_ms < 0) return Reply::Integer(at_ms);
  if (!keys.now_ms().has_value()) return NoTimeError();
  const int64_t left_ms = std::max<int64_t>(at_ms - *keys.now_ms(), 0);
  return Reply::Integer(in_seconds ? ToSeconds(left_ms) : left_ms);
}

Reply EvaluateExpiretime(const Command& command, Keyspace& keys) {
  int64_t at_ms = ExpiresAt(command, keys);
  return Reply::Integer(at_ms < 0 ? at_ms : ToSeconds(at_ms));
}

Reply EvaluatePexpiretime(const Command& command, Keyspace& keys) {
  return Reply::Integer(ExpiresAt(command, keys));
}

Reply EvaluatePersist(const Command& command, Keyspace& keys) {
  const KeyEntry* entry = keys.Find(command.args[0]);
  if (entry == nullptr || entry->expires_at_ms == 0) return Reply::Integer(0);
  keys.SplitIfLarge(*keys.FindForChange(command.args[0])).expires_at_ms = 0;
  return Reply::Integer(1);
}

}  // namespace

std::span<const CommandSpec> ExpiryCommands() {
  static constexpr CommandSpec kRows[] = {
      {"expire", -3, kWriteFast, 1, 1, 1, CommandGroup::kGeneric, "1.0.0",
       "Sets the time to live, in seconds", EvaluateWith<SetExpiry, kEx>},
      {"expireat", -3, kWriteFast, 1, 1, 1, CommandGroup::kGeneric, "1.2.0",
       "Sets the expiry time, in Unix seconds", EvaluateWith<SetExpiry, kExat>},
      {"expiretime", 2, kReadFast, 1, 1, 1, CommandGroup::kGeneric, "7.0.0",
       "Returns the expiry time, in Unix seconds", EvaluateExpiretime},
      {"persist", 2, kWriteFast, 1, 1, 1, CommandGroup::kGeneric, "2.2.0", "Removes the expiry",
       EvaluatePersist},
      {"pexpire", -3, kWriteFast, 1, 1, 1, CommandGroup::kGeneric, "2.6.0",
       "Sets the time to live, in milliseconds", EvaluateWith<SetExpiry, kPx>},
      {"pexpireat", -3, kWriteFast, 1, 1, 1, CommandGroup::kGeneric, "2.6.0",
       "Sets the expiry time, in Unix milliseconds", EvaluateWith<SetExpiry, kPxat>},
      {"pexpiretime", 2, kReadFast, 1, 1, 1, CommandGroup::kGeneric, "7.0.0",
       "Returns the expiry time, in Unix milliseconds", EvaluatePexpiretime},
      {"pttl", 2, kReadFast, 1, 1, 1, CommandGroup::kGeneric, "2.6.0",
       "Returns the time to live, in milliseconds", EvaluateWith<Remaining, /*in_seconds=*/false>},
      {"ttl", 2, kReadFast, 1, 1, 1, CommandGroup::kGeneric, "1.0.0",
       "Returns the time to live, in seconds", EvaluateWith<Remaining, /*in_seconds=*/true>},
  };
  return kRows;
}

}  // namespace paxosstore::model
