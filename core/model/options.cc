#include "core/model/options.h"

#include "core/model/arguments.h"
#include "core/model/errors.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

std::optional<TimeUnit> UnitNamed(std::string_view option) {
  if (EqualsIgnoreCase(option, "ex")) return kEx;
  if (EqualsIgnoreCase(option, "px")) return kPx;
  if (EqualsIgnoreCase(option, "exat")) return kExat;
  if (EqualsIgnoreCase(option, "pxat")) return kPxat;
  return std::nullopt;
}

int ConditionsOf(const StringOptions& options) {
  return (options.if_absent ? 1 : 0) + (options.if_present ? 1 : 0) +
         (options.if_equal.has_value() ? 1 : 0) + (options.if_different.has_value() ? 1 : 0);
}

// Parses the SET option at args[i], other than a time, and advances `i` to its last argument.
// Returns false if it is unknown or conflicts with an earlier option.
bool TakeSetOption(const std::vector<std::string>& args, size_t& i, StringOptions& options) {
  const std::string_view option = args[i];
  if (EqualsIgnoreCase(option, "nx")) {
    options.if_absent = true;
    return ConditionsOf(options) == 1;
  }
  if (EqualsIgnoreCase(option, "xx")) {
    options.if_present = true;
    return ConditionsOf(options) == 1;
  }
  if (EqualsIgnoreCase(option, "ifeq") && i + 1 < args.size()) {
    options.if_equal = ArgAt(args, ++i);
    return ConditionsOf(options) == 1;
  }
  if (EqualsIgnoreCase(option, "ifne") && i + 1 < args.size()) {
    options.if_different = ArgAt(args, ++i);
    return ConditionsOf(options) == 1;
  }
  if (EqualsIgnoreCase(option, "get")) {
    options.get = true;
    return true;
  }
  if (EqualsIgnoreCase(option, "keepttl")) {
    options.keep_ttl = true;
    return !options.unit.has_value();
  }
  return false;
}

bool TakeGetexOption(const std::vector<std::string>& args, size_t& i, StringOptions& options) {
  if (!EqualsIgnoreCase(args[i], "persist")) return false;
  options.persist = true;
  return !options.unit.has_value();
}

using TakeOption = bool (*)(const std::vector<std::string>& args, size_t& i,
                            StringOptions& options);

std::optional<StringOptions> Parse(const std::vector<std::string>& args, size_t from,
                                   TakeOption take) {
  StringOptions options;
  for (size_t i = from; i < args.size(); ++i) {
    std::optional<TimeUnit> unit = UnitNamed(args[i]);
    if (!unit.has_value()) {
      if (!take(args, i, options)) return std::nullopt;
      continue;
    }
    // The same unit twice is legal, and the last one counts.
    bool another = options.unit.has_value() && options.unit != unit;
    if (another || options.keep_ttl || options.persist || i + 1 == args.size()) return std::nullopt;
    options.unit = unit;
    options.time = ArgAt(args, ++i);
  }
  return options;
}

}  // namespace

std::optional<StringOptions> ParseSetOptions(const std::vector<std::string>& args, size_t from) {
  if (from == args.size()) return StringOptions();
  return Parse(args, from, TakeSetOption);
}

std::optional<StringOptions> ParseGetexOptions(const std::vector<std::string>& args, size_t from) {
  return Parse(args, from, TakeGetexOption);
}

std::optional<int64_t> ToAbsoluteMs(int64_t amount, TimeUnit unit, int64_t now_ms) {
  int64_t ms = 0;
  if (__builtin_mul_overflow(amount, unit.ms, &ms)) return std::nullopt;
  if (!unit.absolute && __builtin_add_overflow(ms, now_ms, &ms)) return std::nullopt;
  return ms;
}

std::optional<Reply> ParsePopFromFirst(std::span<const std::string> args,
                                       std::string_view first_end, std::string_view second_end,
                                       PopFromFirst& out) {
  const std::optional<int64_t> keys = ParseInt64(args[0]);
  if (keys.value_or(0) < 1) return KeyCountError();
  const auto end = static_cast<uint64_t>(*keys) + 1;
  if (end >= args.size()) return SyntaxError();
  out.keys = args.subspan(1, end - 1);
  out.second_end = EqualsIgnoreCase(ArgAt(args, end), second_end);
  if (!out.second_end && !EqualsIgnoreCase(ArgAt(args, end), first_end)) return SyntaxError();
  if (args.size() == end + 1) return std::nullopt;
  if (args.size() != end + 3 || !EqualsIgnoreCase(ArgAt(args, end + 1), "count"))
    return SyntaxError();
  const std::optional<int64_t> count = ParseInt64(ArgAt(args, end + 2));
  if (count.value_or(0) < 1) return Reply::Error("ERR count should be greater than 0");
  out.count = static_cast<uint64_t>(*count);
  return std::nullopt;
}

std::optional<Reply> CheckTimeout(std::string_view seconds) {
  if (ParseWaitMs(seconds).has_value()) return std::nullopt;
  if (!ParseLongDouble(seconds).has_value())
    return Reply::Error("ERR timeout is not a float or out of range");
  return Reply::Error(seconds.starts_with('-') ? "ERR timeout is negative"
                                               : "ERR timeout is out of range");
}

}  // namespace paxosstore::model
