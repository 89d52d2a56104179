// Encodes rows as elements. The primary key becomes the name of the element, so rows are in the
// order of their keys. The other columns become its value.
#ifndef PAXOSSTORE_CORE_MODEL_TABLES_TABLE_CODEC_H_
#define PAXOSSTORE_CORE_MODEL_TABLES_TABLE_CODEC_H_

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/datum.h"
#include "core/model/tables/table_schema.h"

namespace paxosstore::model {

// A row of a table: one value for each column, in the order of the schema.
using Row = std::vector<Datum>;

// Appends the encoding of one primary key column to `out`. Encoded keys sort by their first column,
// then by the second, and so on. No encoded key is a prefix of another with the same columns.
// REQUIRES: `datum` is not NULL.
void AppendKeyColumn(ColumnType type, const Datum& datum, std::string& out);
std::string EncodeKey(const TableSchema& schema, const Row& row);

// Encodes the columns that are not in the key and not NULL.
std::string EncodeRow(const TableSchema& schema, const Row& row);
// Decodes a row from its encoded primary key and its encoded other columns (`value`). Stored
// columns that the schema no longer has are ignored, and missing ones are NULL. Returns nullopt if
// `key` or `value` is malformed.
std::optional<Row> DecodeRow(const TableSchema& schema, std::string_view key,
                             std::string_view value);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_TABLES_TABLE_CODEC_H_
