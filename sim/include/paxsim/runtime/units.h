// Parses and formats durations and sizes with units, such as "1.5s" and "64MiB".
#ifndef PAXSIM_RUNTIME_UNITS_H_
#define PAXSIM_RUNTIME_UNITS_H_

#include <paxsim/runtime/time.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxsim::units {

// Parses a whole or decimal number with a unit (ns, us, ms, s, m, h): "250us", "1.5s", "2m", "24h".
// "0" needs no unit.
absl::StatusOr<Duration> ParseDuration(std::string_view text);
// Parses a number of bytes, "4096", or a number with KiB, MiB or GiB.
absl::StatusOr<uint64_t> ParseSize(std::string_view text);

// Formats a duration as a whole number with the largest unit that divides it, such as "250ms".
// REQUIRES: `duration` is not negative.
std::string DurationText(Duration duration);
// Formats a size as a whole number with the largest unit that divides it, such as "64MiB".
std::string SizeText(uint64_t bytes);

// A decimal number, stored as the fraction `digits` / `scale`. For example, 0.25 is 25 / 100.
struct Decimal {
  uint64_t digits = 0;
  uint64_t scale = 1;
};
// Parses a decimal number at the beginning of `text` and removes it from `text`. Returns nullopt if
// there is no number, or if it has more than 15 digits.
std::optional<Decimal> TakeDecimal(std::string_view& text);

}  // namespace paxsim::units

#endif  // PAXSIM_RUNTIME_UNITS_H_
