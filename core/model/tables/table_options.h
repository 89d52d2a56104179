// Parses the arguments of the table commands. This needs the columns of the table.
#ifndef PAXOSSTORE_CORE_MODEL_TABLES_TABLE_OPTIONS_H_
#define PAXOSSTORE_CORE_MODEL_TABLES_TABLE_OPTIONS_H_

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "core/model/reply.h"
#include "core/model/tables/table_codec.h"
#include "core/model/tables/table_schema.h"

namespace paxosstore::model {

using Words = std::span<const std::string>;

// Parses: column type [KEY] [NOT NULL] [INDEX] ...
std::variant<TableSchema, Reply> ParseColumns(Words words);

// The values that a command writes to one row of a table. They are parsed from arguments of the
// form "column value ... [NULL column ...]". Each column may appear at most once, and all columns
// of the primary key must appear.
struct RowChange {
  std::vector<std::optional<Datum>> columns;  // in schema order; nullopt if not given
};
std::variant<RowChange, Reply> ParseRowChange(const TableSchema& schema, Words words);

// Encodes the first columns of a primary key with the values `words`.
std::variant<std::string, Reply> ParseKey(const TableSchema& schema, Words words);

// The columns that a reply contains, as indices into the schema.
using Projection = std::vector<size_t>;

// value ... [COLUMNS column ...]
struct GetOptions {
  std::string key;  // encoded
  Projection columns;
};
std::variant<GetOptions, Reply> ParseGetOptions(const TableSchema& schema, Words words);

// WHERE column = value
struct Condition {
  enum class Operator : uint8_t {
    kEqual,
    kNotEqual,
    kLess,
    kLessOrEqual,
    kGreater,
    kGreaterOrEqual
  };
  size_t column = 0;  // index into the schema
  Operator is = Operator::kEqual;
  Datum value;
};
// Returns whether `row` satisfies all conditions. A NULL value satisfies no condition.
bool Fulfils(const Row& row, const std::vector<Condition>& conditions);

// [PREFIX n value ...] [FROM value ... | AFTER value ...] [TO value ...] [REVERSE] [LIMIT n]
// [WHERE column operator value [AND column operator value ...]] [COLUMNS column ...]
struct ScanOptions {
  std::string from;               // inclusive lower bound, as an encoded key
  std::optional<std::string> to;  // exclusive upper bound
  bool reverse = false;
  uint64_t limit = std::numeric_limits<uint64_t>::max();
  std::vector<Condition> where;
  Projection columns;
};
std::variant<ScanOptions, Reply> ParseScanOptions(const TableSchema& schema, Words words);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_TABLES_TABLE_OPTIONS_H_
