// TABLE.GET, TABLE.SCAN, TABLE.COUNT, TABLE.DESCRIBE.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/commands/families.h"
#include "core/model/tables/open_table.h"
#include "core/model/tables/table_codec.h"
#include "core/model/tables/table_errors.h"
#include "core/model/tables/table_options.h"

namespace paxosstore::model {
namespace {

// Returns the selected columns of `row` as a map: {column: value, ...}
Reply RowReply(const TableSchema& schema, const Projection& columns, const Row& row) {
  std::vector<Reply> items;
  items.reserve(2 * columns.size());
  for (const size_t i : columns) {
    items.push_back(Reply::Bulk(schema.columns[i].name));
    items.push_back(ToReply(row[i]));
  }
  return Reply::Map(std::move(items));
}

Reply Get(const Table& table, const GetOptions& options) {
  const std::optional<std::string> value = table.Get(options.key);
  if (!value.has_value()) return Reply::Null();
  const std::optional<Row> row = DecodeRow(table.schema(), options.key, *value);
  if (!row.has_value()) return MalformedRowError();
  return RowReply(table.schema(), options.columns, *row);
}

// Visits the rows that the options select. Returns an error reply, or nullopt on success.
std::optional<Reply> VisitRows(const Table& table, const ScanOptions& options,
                               absl::FunctionRef<void(const Row&)> visit) {
  uint64_t left = options.limit;
  bool malformed = false;
  const auto filter = [&](std::string_view key, std::string_view value) {
    const std::optional<Row> row = DecodeRow(table.schema(), key, value);
    malformed = !row.has_value();
    if (malformed) return false;
    if (!Fulfils(*row, options.where)) return true;
    visit(*row);
    return --left > 0;
  };
  const Table::Range range{options.from, options.to, options.reverse};
  const auto by_index = std::ranges::find_if(options.where, [&](const Condition& condition) {
    return condition.is == Condition::Operator::kEqual &&
           condition.column == table.schema().IndexedColumn();
  });
  if (by_index == options.where.end()) {
    table.Scan(range, filter);
  } else {
    table.ScanEqual(by_index->value, range, filter);
  }
  if (malformed) return MalformedRowError();
  return std::nullopt;
}

Reply Scan(const Table& table, const ScanOptions& options) {
  std::vector<Reply> rows;
  const auto error = VisitRows(table, options, [&](const Row& row) {
    rows.push_back(RowReply(table.schema(), options.columns, row));
  });
  return error.has_value() ? *error : Reply::Array(std::move(rows));
}

Reply Count(const Table& table, const ScanOptions& options) {
  int64_t rows = 0;
  const auto error = VisitRows(table, options, [&](const Row&) { ++rows; });
  return error.has_value() ? *error : Reply::Integer(rows);
}

Reply ColumnReply(const Column& column, bool indexed) {
  return Reply::Map({Reply::Bulk("name"), Reply::Bulk(column.name), Reply::Bulk("type"),
                     Reply::Bulk(std::string(ToString(column.type))), Reply::Bulk("key"),
                     Reply::Integer(column.key ? 1 : 0), Reply::Bulk("not_null"),
                     Reply::Integer(column.not_null ? 1 : 0), Reply::Bulk("index"),
                     Reply::Integer(indexed ? 1 : 0)});
}

Reply TableGet(const Table& table, Words words) {
  auto options = ParseGetOptions(table.schema(), words);
  if (auto* error = std::get_if<Reply>(&options)) return std::move(*error);
  return Get(table, std::get<GetOptions>(options));
}

Reply TableScan(const Table& table, Words words) {
  auto options = ParseScanOptions(table.schema(), words);
  if (auto* error = std::get_if<Reply>(&options)) return std::move(*error);
  return Scan(table, std::get<ScanOptions>(options));
}

Reply TableCount(const Table& table, Words words) {
  if (words.empty()) return Reply::Integer(static_cast<int64_t>(table.size()));
  auto options = ParseScanOptions(table.schema(), words);
  if (auto* error = std::get_if<Reply>(&options)) return std::move(*error);
  return Count(table, std::get<ScanOptions>(options));
}

Reply TableDescribe(const Table& table, Words) {
  std::vector<Reply> columns;
  const TableSchema& schema = table.schema();
  for (const Column& column : schema.columns) {
    columns.push_back(ColumnReply(column, column.id == schema.index));
  }
  return Reply::Array(std::move(columns));
}

}  // namespace

std::span<const CommandSpec> TableReads() {
  static constexpr CommandSpec kRows[] = {
      {"table.count", -2, kRead, 1, 1, 1, CommandGroup::kTable, "0.1.0",
       "Counts the rows of a table, or of a range", EvaluateOnTable<TableCount>},
      {"table.describe", 2, kReadFast, 1, 1, 1, CommandGroup::kTable, "0.1.0",
       "Returns the columns of a table", EvaluateOnTable<TableDescribe>},
      {"table.get", -3, kReadFast, 1, 1, 1, CommandGroup::kTable, "0.1.0",
       "Returns the row of a primary key", EvaluateOnTable<TableGet>},
      {"table.scan", -2, kRead, 1, 1, 1, CommandGroup::kTable, "0.1.0",
       "Returns the rows of a range, in the order of their primary keys",
       EvaluateOnTable<TableScan>},
  };
  return kRows;
}

}  // namespace paxosstore::model
