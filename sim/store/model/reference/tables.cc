// The commands for tables, as docs/COMMANDS.md describes them. The model knows the column types
// INT64 and TEXT. It has no index: a scan looks at every row.
#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

using Cells = TableValue::Cells;

const TableValue* FindTable(Call& call) {
  const TableValue* const table = call.FindAs<TableValue>(call[0]);
  if (table == nullptr) call.Fail("ERR no such table");
  return table;
}

size_t ParseColumn(Call& call, const TableValue& table, size_t index) {
  const auto found = std::ranges::find(table.columns, call[index], &TableValue::Column::name);
  call.Require(found != table.columns.end());
  return found == table.columns.end() ? 0 : static_cast<size_t>(found - table.columns.begin());
}

TableValue::Cell ParseCell(Call& call, const TableValue::Column& column, size_t index) {
  return column.is_number ? TableValue::Cell(call.Integer(index)) : TableValue::Cell(call[index]);
}

// Parses the values of the first `count` columns of the primary key, from `*index` on.
Cells TakeKey(Call& call, const TableValue& table, size_t* index, size_t count = SIZE_MAX) {
  Cells key;
  for (const TableValue::Column& column : table.columns) {
    if (column.is_key && key.size() < count) key.push_back(ParseCell(call, column, (*index)++));
  }
  return key;
}

Cells ParseWholeKey(Call& call, const TableValue& table) {
  size_t at = 1;
  Cells key = TakeKey(call, table, &at);
  call.Require(at == call.size());
  return key;
}

Reply RowReply(const TableValue& table, const Cells& row) {
  std::vector<Reply> items;
  for (size_t i = 0; i < row.size(); ++i) {
    items.push_back(Reply::Bulk(table.columns[i].name));
    const auto* const number = std::get_if<int64_t>(&row[i]);
    items.push_back(number != nullptr ? Reply::Integer(*number)
                                      : BulkOrNull(std::get_if<std::string>(&row[i])));
  }
  return Reply::Map(std::move(items));
}

Reply TableCreate(Call& call) {
  TableValue table;
  for (size_t at = 1; at < call.size();) {
    TableValue::Column& column = table.columns.emplace_back();
    column.name = call[at++];
    column.is_number = call.Take(&at, "int64");
    call.Require(column.is_number || call.Take(&at, "text"));
    column.is_key = call.Take(&at, "key");
    column.has_index = call.Take(&at, "index");
  }
  call.Require(std::ranges::any_of(table.columns, &TableValue::Column::is_key));
  if (const TableValue* const old = call.FindAs<TableValue>(call[0])) {
    const bool same = old->columns == table.columns;
    return call.Fail(std::string("ERR the table exists already") +
                     (same ? "" : ", with other columns"));
  }
  call.Put(call[0], std::move(table));
  return Reply::Ok();
}

Reply TableGet(Call& call) {
  const TableValue* const table = FindTable(call);
  if (table == nullptr) return *call.error();
  const auto row = table->rows.find(ParseWholeKey(call, *table));
  return row == table->rows.end() ? Reply::Null() : RowReply(*table, row->second);
}

Reply TableDelete(Call& call) {
  if (FindTable(call) == nullptr) return *call.error();
  TableValue& table = call.Edit<TableValue>(call[0]);
  return Count(table.rows.erase(ParseWholeKey(call, table)));
}

// The arguments are pairs of a column and its value, or of NULL and a column. The other columns of
// an existing row stay. The reply counts new rows, but for TABLE.UPDATE the changed rows.
template <bool kInserts, bool kUpdates>
Reply TablePut(Call& call) {
  if (FindTable(call) == nullptr) return *call.error();
  TableValue& table = call.Edit<TableValue>(call[0]);
  std::map<size_t, TableValue::Cell> given;
  for (size_t at = 1; at < call.size(); ++at) {
    const bool null = call.Take(&at, "null");
    const size_t column = ParseColumn(call, table, at);
    given[column] = null ? TableValue::Cell() : ParseCell(call, table.columns[column], ++at);
  }
  Cells key;
  for (size_t i = 0; i < table.columns.size(); ++i) {
    if (table.columns[i].is_key) key.push_back(given[i]);
  }
  call.Require(std::ranges::find(key, TableValue::Cell()) == key.end());
  const bool is_new = !table.rows.contains(key);
  if (is_new ? !kInserts : !kUpdates) return Count(0);
  Cells& row = table.rows[key];
  row.resize(table.columns.size());
  for (const auto& [column, cell] : given) row[column] = cell;
  return Count(is_new || !kInserts ? 1 : 0);
}

using RowFilter = std::function<bool(const Cells& key, const Cells& row)>;

// Parses one of PREFIX, FROM, AFTER, TO and WHERE at `*at`. Returns null if none is there.
RowFilter TakeFilter(Call& call, const TableValue& table, size_t* at) {
  if (call.Take(at, "prefix")) {
    const auto count = static_cast<size_t>(call.Integer((*at)++));
    return [prefix = TakeKey(call, table, at, count)](const Cells& key, const Cells&) {
      return std::equal(prefix.begin(), prefix.end(), key.begin());
    };
  }
  const bool from = call.Take(at, "from"), after = !from && call.Take(at, "after");
  if (from || after || call.Take(at, "to")) {
    return [from, after, bound = TakeKey(call, table, at)](const Cells& key, const Cells&) {
      return from ? key >= bound : after ? key > bound : key < bound;
    };
  }
  if (!call.Take(at, "where")) return nullptr;
  const size_t column = ParseColumn(call, table, (*at)++);
  // An operator names the orders that it accepts, such as "<" and "=" in "<=". NULL fulfils none.
  const std::string accepted = call[*at] == "!=" ? "<>" : call[*at];
  ++*at;
  call.Require(accepted.find_first_not_of("<=>") == accepted.npos);
  return [column, accepted, wanted = ParseCell(call, table.columns[column], (*at)++)](
             const Cells&, const Cells& row) {
    const char order = row[column] < wanted ? '<' : row[column] == wanted ? '=' : '>';
    return row[column] != TableValue::Cell() && accepted.find(order) != accepted.npos;
  };
}

Reply TableScan(Call& call) {
  const TableValue* const table = FindTable(call);
  if (table == nullptr) return *call.error();
  size_t at = 1;
  std::vector<RowFilter> filters;
  while (RowFilter filter = TakeFilter(call, *table, &at)) filters.push_back(std::move(filter));
  const bool reverse = call.Take(&at, "reverse");
  const int64_t limit = call.Take(&at, "limit") ? call.Integer(at++) : INT64_MAX;
  call.Require(limit > 0 && at == call.size());
  std::vector<Reply> rows;
  for (const auto& row : table->rows) {
    const auto passes = [&](const RowFilter& filter) { return filter(row.first, row.second); };
    if (std::ranges::all_of(filters, passes)) rows.push_back(RowReply(*table, row.second));
  }
  if (reverse) std::ranges::reverse(rows);
  rows.resize(std::min(rows.size(), static_cast<size_t>(limit)));
  return Reply::Array(std::move(rows));
}

Reply TableCount(Call& call) { return Count(TableScan(call).items.size()); }

}  // namespace

std::span<const CommandRow> TableCommands() {
  static constexpr CommandRow kRows[] = {
      {"table.get", kReads, 2, CommandRow::kAny, TableGet},
      {"table.scan", kReads, 1, CommandRow::kAny, TableScan},
      {"table.count", kReads, 1, CommandRow::kAny, TableCount},
      {"table.create", kWrites, 4, CommandRow::kAny, TableCreate},
      {"table.upsert", kWrites, 3, CommandRow::kAny, TablePut<true, true>},
      {"table.insert", kWrites, 3, CommandRow::kAny, TablePut<true, false>},
      {"table.update", kWrites, 3, CommandRow::kAny, TablePut<false, true>},
      {"table.delete", kWrites, 2, CommandRow::kAny, TableDelete},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
