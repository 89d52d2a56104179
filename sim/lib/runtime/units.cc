#include <paxsim/runtime/units.h>

#include <span>

#include "absl/status/status.h"

namespace paxsim::units {
namespace {

struct Unit {
  std::string_view name;
  int64_t factor;
};

// The units are in descending order, because Text uses the first one that divides the value.
constexpr Unit kDurations[] = {
    {"h", 3'600'000'000'000}, {"m", 60'000'000'000}, {"s", 1'000'000'000},
    {"ms", 1'000'000},        {"us", 1'000},         {"ns", 1}};
constexpr Unit kSizes[] = {{"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}, {"", 1}};

// The largest accepted value. The sum of a few such values is still far from overflowing.
constexpr int64_t kMost = INT64_MAX / 1000;

std::optional<int64_t> Parse(std::string_view text, std::span<const Unit> units) {
  if (text == "0") return 0;
  const std::optional<Decimal> decimal = TakeDecimal(text);
  if (!decimal.has_value()) return std::nullopt;
  for (const Unit& unit : units) {
    if (unit.name != text) continue;
    __extension__ const __int128 whole = static_cast<__int128>(decimal->digits) * unit.factor;
    const auto scale = static_cast<int64_t>(decimal->scale);
    if (whole % scale != 0 || whole / scale > kMost) return std::nullopt;
    return static_cast<int64_t>(whole / scale);
  }
  return std::nullopt;
}

std::string Text(int64_t value, std::span<const Unit> units) {
  for (const Unit& unit : units) {
    if (value != 0 && value % unit.factor == 0) {
      return std::to_string(value / unit.factor) + std::string(unit.name);
    }
  }
  return "0";
}

absl::Status Bad(std::string_view text, std::string_view wanted) {
  return absl::InvalidArgumentError("\"" + std::string(text) + "\" is not " + std::string(wanted));
}

}  // namespace

std::optional<Decimal> TakeDecimal(std::string_view& text) {
  Decimal decimal;
  bool point = false;
  size_t digits = 0;
  while (!text.empty()) {
    const char c = text.front();
    if (c == '.' && !point) {
      point = true;
    } else if (c >= '0' && c <= '9') {
      if (++digits > 15) return std::nullopt;
      decimal.digits = decimal.digits * 10 + static_cast<uint64_t>(c - '0');
      if (point) decimal.scale *= 10;
    } else {
      break;
    }
    text.remove_prefix(1);
  }
  if (digits == 0) return std::nullopt;
  return decimal;
}

absl::StatusOr<Duration> ParseDuration(std::string_view text) {
  const std::optional<int64_t> ns = Parse(text, kDurations);
  if (!ns.has_value()) return Bad(text, "a time such as 250ms, 2s or 100us");
  return Nanoseconds(*ns);
}

absl::StatusOr<uint64_t> ParseSize(std::string_view text) {
  const std::optional<int64_t> bytes = Parse(text, kSizes);
  if (!bytes.has_value()) return Bad(text, "a size such as 4096, 64KiB or 1GiB");
  return static_cast<uint64_t>(*bytes);
}

std::string DurationText(Duration duration) { return Text(duration.ns, kDurations); }

std::string SizeText(uint64_t bytes) { return Text(static_cast<int64_t>(bytes), kSizes); }

}  // namespace paxsim::units
