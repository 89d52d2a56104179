// Durations and sizes as people write them.
#ifndef PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_
#define PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "core/runtime/time.h"

namespace paxosstore::settings {

// Parses a whole or decimal number with a unit (ns, us, ms, s, m, h): "250us", "1.5s", "2m", "24h".
// "0" needs no unit.
absl::StatusOr<Duration> ParseDuration(std::string_view text);
// Parses a number of bytes, "4096", or a number with KiB, MiB or GiB.
absl::StatusOr<uint64_t> ParseSize(std::string_view text);

// These return the shortest text with a whole number that ParseDuration or ParseSize reads back.
// REQUIRES: the value is not negative.
std::string DurationText(Duration duration);
std::string SizeText(uint64_t bytes);

// The number digits / scale. For example, 0.25 is 25 / 100.
struct Decimal {
  uint64_t digits = 0;
  uint64_t scale = 1;
};
// Removes a number from the beginning of `text`. nullopt if there is none, or if it has more than
// 15 digits.
std::optional<Decimal> TakeDecimal(std::string_view& text);

}  // namespace paxosstore::settings

#endif  // PAXOSSTORE_NET_NODE_SETTINGS_UNITS_H_
