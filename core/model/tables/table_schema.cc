#include "core/model/tables/table_schema.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/codec.h"
#include "core/model/number.h"

// A TableSchema is encoded as follows:
//   varint  format, 1, or 2 with an index; also says how rows are encoded (table_codec.cc)
//   varint  the newest column id given
//   varint  only in format 2: the id of the indexed column
//   varint  number of columns, then for each, in ascending order of ids:
//     varint          id, from 1
//     varint + bytes  name
//     varint          4 times the type, plus 2 for a key column, plus 1 for NOT NULL (or key)
// Example: (id INT64 KEY, name TEXT) is 01 02 02 | 01 02 69 64 03 | 02 04 6e 61 6d 65 04.

namespace paxosstore::model {
namespace {

constexpr uint64_t kFormat = 1;
constexpr uint64_t kFormatWithIndex = 2;
constexpr uint64_t kKeyBit = 2;
constexpr uint64_t kNotNullBit = 1;
constexpr std::array<std::string_view, 12> kReserved = {"key",     "not",   "null",  "columns",
                                                        "prefix",  "from",  "after", "to",
                                                        "reverse", "limit", "if",    "where"};

absl::Status MalformedSchema() {
  return absl::InvalidArgumentError("table schema: malformed encoding");
}

bool IsLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

bool DecodeColumn(Decoder& in, Column& column) {
  column.id = in.Varint();
  column.name = in.Bytes();
  const uint64_t traits = in.Varint();
  if (!in.ok() || traits / 4 > static_cast<uint64_t>(kLastColumnType)) return false;
  column.type = static_cast<ColumnType>(traits / 4);
  column.key = (traits & kKeyBit) != 0;
  column.not_null = (traits & kNotNullBit) != 0;
  return IsColumnName(column.name) && (column.not_null || !column.key);
}

bool Joins(const TableSchema& schema, const Column& column) {
  const uint64_t before = schema.columns.empty() ? 0 : schema.columns.back().id;
  return column.id > before && column.id <= schema.last_id && !schema.Find(column.name);
}

}  // namespace

std::optional<size_t> TableSchema::Find(std::string_view name) const {
  const auto it = std::find_if(columns.begin(), columns.end(),
                               [&](const Column& column) { return column.name == name; });
  if (it == columns.end()) return std::nullopt;
  return static_cast<size_t>(it - columns.begin());
}

std::vector<size_t> TableSchema::Key() const {
  std::vector<size_t> key;
  for (size_t i = 0; i < columns.size(); ++i) {
    if (columns[i].key) key.push_back(i);
  }
  return key;
}

std::optional<size_t> TableSchema::IndexedColumn() const {
  for (size_t i = 0; i < columns.size(); ++i) {
    if (columns[i].id == index) return i;
  }
  return std::nullopt;
}

bool HasIndex(std::string_view encoded_schema) {
  return !encoded_schema.empty() && encoded_schema[0] == kFormatWithIndex;
}

bool IsColumnName(std::string_view name) {
  if (name.empty() || name.size() > kColumnNameBytesMax || !IsLetter(name[0])) return false;
  return std::all_of(name.begin(), name.end(),
                     [](char c) { return IsLetter(c) || (c >= '0' && c <= '9'); }) &&
         std::none_of(kReserved.begin(), kReserved.end(),
                      [&](std::string_view word) { return EqualsIgnoreCase(name, word); });
}

std::string Encode(const TableSchema& schema) {
  std::string out;
  PutVarint(out, schema.index == 0 ? kFormat : kFormatWithIndex);
  PutVarint(out, schema.last_id);
  if (schema.index != 0) PutVarint(out, schema.index);
  PutVarint(out, schema.columns.size());
  for (const Column& column : schema.columns) {
    PutVarint(out, column.id);
    PutBytes(out, column.name);
    PutVarint(out, 4 * static_cast<uint64_t>(column.type) + (column.key ? kKeyBit : 0) +
                       (column.not_null ? kNotNullBit : 0));
  }
  return out;
}

absl::StatusOr<TableSchema> DecodeTableSchema(std::string_view bytes) {
  Decoder in(bytes);
  const uint64_t format = in.Varint();
  if (format != kFormat && format != kFormatWithIndex) return MalformedSchema();
  TableSchema schema;
  schema.last_id = in.Varint();
  if (format == kFormatWithIndex) schema.index = in.Varint();
  const uint64_t count = in.Varint();
  if (count == 0 || count > kColumnsMax) return MalformedSchema();
  for (uint64_t i = 0; i < count; ++i) {
    Column column;
    if (!DecodeColumn(in, column) || !Joins(schema, column)) return MalformedSchema();
    schema.columns.push_back(std::move(column));
  }
  if (!in.Finished() || schema.Key().empty()) return MalformedSchema();
  const bool has_index = format == kFormatWithIndex;
  if (schema.IndexedColumn().has_value() != has_index) return MalformedSchema();
  return schema;
}

}  // namespace paxosstore::model
