// The columns of a table. The head of the object's state stores them as bytes (KeyEntry::value).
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
  // Rows refer to the column by this id. No other column of the table ever gets it. So columns can
  // be added and removed without rewriting rows.
  uint64_t id = 0;  // from 1
  std::string name;
  ColumnType type = ColumnType::kInt64;
  bool key = false;  // part of the primary key; then it cannot be NULL
  bool not_null = false;
  friend bool operator==(const Column&, const Column&) = default;
};

struct TableSchema {
  // In the order of their ids. The key columns in this order form the primary key; there is at
  // least one.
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

inline constexpr size_t kColumnsMax = 256;  // each log entry repeats them
inline constexpr size_t kColumnNameBytesMax = 64;
// Returns whether `name` is a valid column name: a letter or _, then letters, digits and _ (all
// ASCII), and not a keyword of the table commands.
bool IsColumnName(std::string_view name);

std::string Encode(const TableSchema& schema);
// Returns whether the table has an index.
bool HasIndex(std::string_view encoded_schema);
// Returns InvalidArgument if `bytes` is not exactly one encoded schema that could have been
// created.
absl::StatusOr<TableSchema> DecodeTableSchema(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_TABLES_TABLE_SCHEMA_H_
