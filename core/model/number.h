// Parses and formats numbers in commands and values, exactly as strict as Redis.
#ifndef PAXOSSTORE_CORE_MODEL_NUMBER_H_
#define PAXOSSTORE_CORE_MODEL_NUMBER_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxosstore::model {

// Parses a decimal integer: only digits after an optional minus. Rejects spaces, a plus sign,
// leading zeros and "-0".
std::optional<int64_t> ParseInt64(std::string_view text);
// Parses a decimal number of one or more digits, without a sign. Accepts leading zeros.
std::optional<uint64_t> ParseUint64(std::string_view text);

// Parses everything that strtold accepts, except leading spaces and NaN: "1e3", "0x1p4" and "inf"
// are numbers.
std::optional<long double> ParseLongDouble(std::string_view text);
// Converts a timeout in seconds, possibly with a fraction, to milliseconds, rounded up. Returns
// nullopt if it is malformed, negative or above kWaitMsMax.
std::optional<int64_t> ParseWaitMs(std::string_view seconds);
// Formats with at most 17 digits after the point and no trailing zeros. The result never has an
// exponent and is never "-0". REQUIRES: `value` is finite.
std::string FormatLongDouble(long double value);

// Compares two strings, ignoring ASCII case. REQUIRES: `lower` is in lower case.
bool EqualsIgnoreCase(std::string_view text, std::string_view lower);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_NUMBER_H_
