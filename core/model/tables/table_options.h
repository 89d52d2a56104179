// Parses the arguments of the table commands, most of them against the table's schema.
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

// Parses the column definitions of a new table, each of the form "column type [KEY] [NOT NULL]
// [INDEX]". Returns the schema or an error reply.
std::variant<TableSchema, Reply> ParseColumns(Words words);

// The values that a command writes to one row of a table. They are parsed from arguments of the
// form "column value ... [NULL column ...]". Each column may appear at most once, and all columns
// of the primary key must appear.
struct RowChange {
  // The new value of each column, in schema order; nullopt for a column that was not given.
  std::vector<std::optional<Datum>> columns;
};
std::variant<RowChange, Reply> ParseRowChange(const TableSchema& schema, Words words);

// Parses `words` as the values of the leading primary key columns. Returns the encoded key or key
// prefix, or an error reply.
std::variant<std::string, Reply> ParseKey(const TableSchema& schema, Words words);

// The columns that a reply contains, as indices into the schema.
using Projection = std::vector<size_t>;

// The parsed arguments of TABLE.GET: "value ... [COLUMNS column ...]", where the values are the
// row's primary key.
struct GetOptions {
  std::string key;  // the encoded primary key of the row to read
  Projection columns;
};
std::variant<GetOptions, Reply> ParseGetOptions(const TableSchema& schema, Words words);

// One comparison of a WHERE clause, such as "column = value".
struct Condition {
  enum class Operator : uint8_t {
    kEqual,
    kNotEqual,
    kLess,
    kLessOrEqual,
    kGreater,
    kGreaterOrEqual
  };
  size_t column = 0;  // the index of the compared column in the schema
  Operator is = Operator::kEqual;
  Datum value;
};
// Returns whether `row` satisfies all conditions. A NULL value satisfies no condition.
bool Fulfils(const Row& row, const std::vector<Condition>& conditions);

// The parsed options of TABLE.SCAN, which have this syntax:
// [PREFIX n value ...] [FROM value ... | AFTER value ...] [TO value ...] [REVERSE] [LIMIT n]
// [WHERE column operator value [AND column operator value ...]] [COLUMNS column ...]
struct ScanOptions {
  std::string from;               // inclusive lower bound, as an encoded key
  std::optional<std::string> to;  // exclusive upper bound, as an encoded key; nullopt if none
  bool reverse = false;
  uint64_t limit = std::numeric_limits<uint64_t>::max();
  std::vector<Condition> where;
  Projection columns;
};
std::variant<ScanOptions, Reply> ParseScanOptions(const TableSchema& schema, Words words);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_TABLES_TABLE_OPTIONS_H_
