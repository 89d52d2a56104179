// One value in a row of a table, as commands write and read it.
#ifndef PAXOSSTORE_CORE_MODEL_DATUM_H_
#define PAXOSSTORE_CORE_MODEL_DATUM_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "core/model/reply.h"

namespace paxosstore::model {

enum class ColumnType : uint8_t {
  kInt64 = 0,
  kText = 1,   // UTF-8; ordered by its bytes, which is the order of code points
  kBytes = 2,  // any bytes
  kBool = 3,
};
inline constexpr ColumnType kLastColumnType = ColumnType::kBool;
// Returns "INT64", "TEXT", "BYTES" or "BOOL".
std::string_view ToString(ColumnType type);
// Parses the name of a type, ignoring case.
std::optional<ColumnType> ParseColumnType(std::string_view name);

// The value of one column in a table row: NULL (std::monostate), an INT64 or a BOOL as 0 or 1
// (int64_t), or TEXT or BYTES (std::string).
using Datum = std::variant<std::monostate, int64_t, std::string>;
inline bool IsNull(const Datum& datum) { return std::holds_alternative<std::monostate>(datum); }

// Parses `text` as a column value of `type`, or returns nullopt if it is invalid. An INT64 is
// parsed as strictly as by INCRBY. A BOOL is 0, 1, true or false, ignoring case.
std::optional<Datum> ParseDatum(ColumnType type, std::string_view text);
// Converts `datum` to a nil, integer or bulk string reply.
Reply ToReply(const Datum& datum);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_DATUM_H_
