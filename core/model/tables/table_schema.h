// The schema of a table. It is stored in encoded form in the table's KeyEntry::value.
#ifndef PAXOSSTORE_CORE_MODEL_TABLES_TABLE_SCHEMA_H_
#define PAXOSSTORE_CORE_MODEL_TABLES_TABLE_SCHEMA_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/model/datum.h"

namespace paxosstore::model {

struct Column {
  // The id by which stored rows refer to the column, from 1. A table never reuses an id, so columns
  // can be added and removed without rewriting rows.
  uint64_t id = 0;
  std::string name;
  ColumnType type = ColumnType::kInt64;
  bool key = false;  // whether the column is part of the primary key, and so never NULL
  bool not_null = false;
  friend bool operator==(const Column&, const Column&) = default;
};

struct TableSchema {
  // The table's columns, in the order of their ids. The key columns in this order form the primary
  // key; there is at least one.
  std::vector<Column> columns;
  uint64_t last_id = 0;  // the newest column id assigned
  uint64_t index = 0;    // the id of the indexed column; 0 if there is no index
  friend bool operator==(const TableSchema&, const TableSchema&) = default;

  // Returns the position of the named column in `columns`, or nullopt if there is none.
  std::optional<size_t> Find(std::string_view name) const;
  // Returns the positions of the key columns in `columns`.
  std::vector<size_t> Key() const;
  // Returns the position of the indexed column, or nullopt if the table has no index.
  std::optional<size_t> IndexedColumn() const;
};

// The maximum number of columns in a table. It is small, because each log entry repeats the schema.
inline constexpr size_t kColumnsMax = 256;
inline constexpr size_t kColumnNameBytesMax = 64;
// Returns whether `name` is a valid column name: a letter or _, then letters, digits and _ (all
// ASCII), and not a keyword of the table commands.
bool IsColumnName(std::string_view name);

std::string Encode(const TableSchema& schema);
// Returns whether the table has an index.
bool HasIndex(std::string_view encoded_schema);
// Parses the output of Encode. Returns InvalidArgument if `bytes` is not exactly one encoded schema
// that TABLE.CREATE could have produced.
absl::StatusOr<TableSchema> DecodeTableSchema(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_TABLES_TABLE_SCHEMA_H_
