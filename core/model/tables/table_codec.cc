#include "core/model/tables/table_codec.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/codec.h"

// A row's key is encoded as its key columns, one after the other:
//   INT64        8 bytes, big-endian, the sign bit flipped
//   BOOL         1 byte, 0 or 1
//   TEXT, BYTES  the bytes, each zero followed by ff, then 00 00
// Examples: 5 is 80 00 00 00 00 00 00 05; "a" is 61 00 00; "a\0" is 61 00 ff 00 00, greater.
//
// The other columns are encoded in ascending order of ids, and NULL columns are omitted:
//   varint          twice the column's id, plus 1 for TEXT and BYTES
//   varint          INT64, BOOL: twice the number, or -1 - twice the number if that is negative
//   varint + bytes  TEXT, BYTES
// Example: column 2 = "Al", column 3 = -1 is 05 02 41 6c | 06 01.
// The drawback is that reading one column requires skipping those before it one by one.

namespace paxosstore::model {
namespace {

constexpr uint64_t kSignBit = uint64_t{1} << 63;
constexpr char kEscape = '\xff';  // follows a zero that belongs to the text
constexpr char kEnd = '\0';       // follows the zero that ends the text

bool HoldsBytes(ColumnType type) { return type == ColumnType::kText || type == ColumnType::kBytes; }

uint64_t ToZigzag(int64_t number) {
  return (static_cast<uint64_t>(number) << 1) ^ static_cast<uint64_t>(number >> 63);
}
int64_t FromZigzag(uint64_t bits) { return static_cast<int64_t>((bits >> 1) ^ (~(bits & 1) + 1)); }

std::optional<Datum> TakeBytes(std::string_view& rest) {
  std::string bytes;
  while (true) {
    const size_t zero = rest.find('\0');
    if (zero == std::string_view::npos || zero + 1 == rest.size()) return std::nullopt;
    bytes += rest.substr(0, zero);
    const char next = rest[zero + 1];
    rest.remove_prefix(zero + 2);
    if (next == kEnd) return bytes;
    if (next != kEscape) return std::nullopt;
    bytes += '\0';
  }
}

std::optional<Datum> TakeNumber(size_t size, std::string_view& rest) {
  if (rest.size() < size) return std::nullopt;
  const uint64_t bits = FromBigEndian(rest.substr(0, size));
  rest.remove_prefix(size);
  if (size == 1) return bits > 1 ? std::nullopt : std::optional<Datum>(int64_t(bits));
  return static_cast<int64_t>(bits ^ kSignBit);
}

std::optional<Datum> TakeKeyColumn(ColumnType type, std::string_view& rest) {
  if (HoldsBytes(type)) return TakeBytes(rest);
  return TakeNumber(type == ColumnType::kBool ? 1 : 8, rest);
}

// Decodes the non-key columns in `value` into `row`. Returns false if `value` is malformed.
bool DecodeColumns(const TableSchema& schema, std::string_view value, Row& row) {
  Decoder in(value);
  uint64_t before = 0;
  while (in.ok() && !in.Finished()) {
    const uint64_t tag = in.Varint();
    const uint64_t id = tag / 2;
    const bool is_bytes = tag % 2 == 1;
    Datum datum;
    if (is_bytes) {
      datum = std::string(in.Bytes());
    } else {
      datum = FromZigzag(in.Varint());
    }
    if (!in.ok() || id <= before) return false;
    before = id;
    const auto column =
        std::lower_bound(schema.columns.begin(), schema.columns.end(), id,
                         [](const Column& c, uint64_t wanted) { return c.id < wanted; });
    if (column == schema.columns.end() || column->id != id) continue;
    if (column->key || HoldsBytes(column->type) != is_bytes) return false;
    if (column->type == ColumnType::kBool && std::get<int64_t>(datum) >> 1 != 0) return false;
    row[static_cast<size_t>(column - schema.columns.begin())] = std::move(datum);
  }
  return in.ok();
}

}  // namespace

void AppendKeyColumn(ColumnType type, const Datum& datum, std::string& out) {
  CHECK(!IsNull(datum));
  if (const auto* bytes = std::get_if<std::string>(&datum)) {
    for (const char c : *bytes) {
      out += c;
      if (c == '\0') out += kEscape;
    }
    out += '\0';
    out += kEnd;
    return;
  }
  const int64_t number = std::get<int64_t>(datum);
  if (type == ColumnType::kBool) {
    out += static_cast<char>(number);
    return;
  }
  out += ToBigEndian(static_cast<uint64_t>(number) ^ kSignBit);
}

std::string EncodeKey(const TableSchema& schema, const Row& row) {
  std::string out;
  for (size_t i = 0; i < schema.columns.size(); ++i) {
    if (schema.columns[i].key) AppendKeyColumn(schema.columns[i].type, row[i], out);
  }
  return out;
}

std::string EncodeRow(const TableSchema& schema, const Row& row) {
  std::string out;
  for (size_t i = 0; i < schema.columns.size(); ++i) {
    const Column& column = schema.columns[i];
    if (column.key || IsNull(row[i])) continue;
    PutVarint(out, 2 * column.id + (HoldsBytes(column.type) ? 1 : 0));
    if (HoldsBytes(column.type)) {
      PutBytes(out, std::get<std::string>(row[i]));
    } else {
      PutVarint(out, ToZigzag(std::get<int64_t>(row[i])));
    }
  }
  return out;
}

std::optional<Row> DecodeRow(const TableSchema& schema, std::string_view key,
                             std::string_view value) {
  Row row(schema.columns.size());
  for (size_t i = 0; i < schema.columns.size(); ++i) {
    if (!schema.columns[i].key) continue;
    std::optional<Datum> datum = TakeKeyColumn(schema.columns[i].type, key);
    if (!datum.has_value()) return std::nullopt;
    row[i] = *std::move(datum);
  }
  if (!key.empty() || !DecodeColumns(schema, value, row)) return std::nullopt;
  return row;
}

}  // namespace paxosstore::model
