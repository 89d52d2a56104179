// The commands for tables, as docs/COMMANDS.md describes them. The model has no index: a scan
// looks at every row.
#include <algorithm>
#include <bit>
#include <cctype>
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

bool IsUtf8(const std::string& text) {
  constexpr uint32_t kLeastOfLength[] = {0, UINT32_MAX, 0x80, 0x800, 0x10000};
  for (size_t at = 0; at < text.size();) {
    const auto lead = static_cast<uint8_t>(text[at++]);
    const int length = std::countl_one(lead);
    uint32_t code = lead & 0x7fU >> length;
    for (int i = 1; i < length; ++i) {
      if ((text[at] & 0xc0) != 0x80) return false;
      code = code << 6 | (text[at++] & 0x3f);
    }
    if (length > 4 || code < kLeastOfLength[length] || code > 0x10ffff ||
        (code >= 0xd800 && code < 0xe000))
      return false;
  }
  return true;
}

TableValue::Cell ParseCell(Call& call, const TableValue::Column& column, size_t index) {
  if (column.type == "int64") return call.Integer(index);
  if (column.type == "bool") {
    const std::string_view word = call.Keyword(index, {"0", "1", "false", "true"});
    return int64_t{word == "1" || word == "true"};
  }
  call.Require(column.type == "bytes" || IsUtf8(call[index]));
  return call[index];
}

// Parses the values of the first `count` columns of the primary key, from `*index` on.
Cells TakeKey(Call& call, const TableValue& table, size_t* index, size_t count = SIZE_MAX) {
  Cells key;
  for (const TableValue::Column& column : table.columns) {
    if (column.is_key && key.size() < count) key.push_back(ParseCell(call, column, (*index)++));
  }
  return key;
}

// Parses the end of a command, which is either nothing or COLUMNS and their names.
std::vector<size_t> ParseProjection(Call& call, const TableValue& table, size_t at) {
  const bool named = call.Take(&at, "columns");
  call.Require(named == (at < call.size()));
  std::vector<size_t> columns;
  for (size_t i = 0; i < (named ? call.size() - at : table.columns.size()); ++i) {
    columns.push_back(named ? ParseColumn(call, table, at + i) : i);
    call.Require(std::ranges::count(columns, columns.back()) == 1);
  }
  return columns;
}

Reply RowReply(const TableValue& table, const std::vector<size_t>& columns, const Cells& row) {
  std::vector<Reply> items;
  for (const size_t i : columns) {
    items.push_back(Reply::Bulk(table.columns[i].name));
    const auto* const number = std::get_if<int64_t>(&row[i]);
    items.push_back(number != nullptr ? Reply::Integer(*number)
                                      : BulkOrNull(std::get_if<std::string>(&row[i])));
  }
  return Reply::Map(std::move(items));
}

bool IsColumnName(const std::string& name) {
  static const Set kReserved = {"after", "columns", "from",   "if",      "key", "limit",
                                "not",   "null",    "prefix", "reverse", "to",  "where"};
  const std::string lower = InLowerCase(name);
  return lower[0] > '9' && lower.size() <= 64 && !kReserved.contains(lower) &&
         lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz_0123456789") == lower.npos;
}

bool IsTypeAt(Call& call, size_t at) {
  return call.Take(&at, "int64") || call.Take(&at, "text") || call.Take(&at, "bytes") ||
         call.Take(&at, "bool");
}

// A word that a type follows is the name of a column, even if it is "index".
Reply TableCreate(Call& call) {
  using Column = TableValue::Column;
  TableValue table;
  for (size_t at = 1; at < call.size() && !call.failed();) {
    call.Require(IsColumnName(call[at]) && IsTypeAt(call, at + 1) && table.columns.size() < 256 &&
                 std::ranges::count(table.columns, call[at], &Column::name) == 0);
    Column& column = table.columns.emplace_back(Column{call[at], InLowerCase(call[at + 1])});
    for (at += 2;;) {
      if (call.Take(&at, "key")) {
        column.is_key = column.not_null = true;
      } else if (call.Take(&at, "not")) {
        column.not_null = call.Require(call.Take(&at, "null"));
      } else if (!IsTypeAt(call, at + 1) && call.Take(&at, "index")) {
        column.has_index = call.Require(std::ranges::none_of(table.columns, &Column::has_index));
      } else {
        break;
      }
    }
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
  size_t at = 1;
  const auto row = table->rows.find(TakeKey(call, *table, &at));
  const std::vector<size_t> columns = ParseProjection(call, *table, at);
  return row == table->rows.end() ? Reply::Null() : RowReply(*table, columns, row->second);
}

Reply TableDelete(Call& call) {
  if (FindTable(call) == nullptr) return *call.error();
  TableValue& table = call.Edit<TableValue>(call[0]);
  size_t at = 1;
  const Cells key = TakeKey(call, table, &at);
  call.Require(at == call.size());
  return Count(call.failed() ? 0 : table.rows.erase(key));
}

// The arguments are pairs of a column and its value, then NULL and more columns. The other columns
// of an existing row stay. The reply counts new rows, but for TABLE.UPDATE the changed rows.
template <bool kInserts, bool kUpdates>
Reply TablePut(Call& call) {
  if (FindTable(call) == nullptr) return *call.error();
  TableValue& table = call.Edit<TableValue>(call[0]);
  std::map<size_t, TableValue::Cell> given;
  bool null = false;
  for (size_t at = 1; at < call.size(); ++at) {
    null = null || call.Take(&at, "null");
    const size_t column = ParseColumn(call, table, at);
    call.Require(!given.contains(column) && !(null && table.columns[column].not_null));
    given[column] = null ? TableValue::Cell() : ParseCell(call, table.columns[column], ++at);
  }
  Cells key;
  for (size_t i = 0; i < table.columns.size(); ++i) {
    if (table.columns[i].is_key) key.push_back(given[i]);
  }
  call.Require(std::ranges::find(key, TableValue::Cell()) == key.end());
  const bool is_new = !table.rows.contains(key);
  if (is_new ? !kInserts : !kUpdates) return Count(0);
  for (size_t i = 0; is_new && i < table.columns.size(); ++i) {
    call.Require(given.contains(i) || !table.columns[i].not_null);
  }
  if (call.failed()) return *call.error();
  Cells& row = table.rows[key];
  row.resize(table.columns.size());
  for (const auto& [column, cell] : given) row[column] = cell;
  return Count(is_new || !kInserts ? 1 : 0);
}

using RowFilter = std::function<bool(const Cells& key, const Cells& row)>;

// Parses one of PREFIX, FROM, AFTER, TO, WHERE and AND at `*at`. `*has_where` says whether a WHERE
// came before.
RowFilter TakeFilter(Call& call, const TableValue& table, size_t* at, bool* has_where) {
  if (call.Take(at, "prefix")) {
    const int64_t most = std::ranges::count_if(table.columns, &TableValue::Column::is_key);
    const auto count = static_cast<size_t>(call.Integer((*at)++, 1, most));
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
  *has_where = call.Require(call.Keyword((*at)++, {"where", "and"}) == "where" || *has_where);
  const size_t column = ParseColumn(call, table, (*at)++);
  // An operator names the orders that it accepts, such as "<" and "=" in "<=". NULL fulfils none.
  std::string_view accepted = call.Keyword((*at)++, {"=", "!=", "<", "<=", ">", ">="});
  if (accepted == "!=") accepted = "<>";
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
  bool reverse = false, has_where = false;
  int64_t limit = -1;
  while (at < call.size() && InLowerCase(call[at]) != "columns") {
    if (call.Take(&at, "reverse")) {
      reverse = true;
    } else if (call.Take(&at, "limit")) {
      limit = call.Integer(at++, 1);
    } else {
      filters.push_back(TakeFilter(call, *table, &at, &has_where));
    }
  }
  const std::vector<size_t> columns = ParseProjection(call, *table, at);
  std::vector<Reply> rows;
  for (const auto& row : table->rows) {
    const auto passes = [&](const RowFilter& filter) { return filter(row.first, row.second); };
    if (std::ranges::all_of(filters, passes)) rows.push_back(RowReply(*table, columns, row.second));
  }
  if (reverse) std::ranges::reverse(rows);
  KeepPage(rows, 0, limit);
  return Reply::Array(std::move(rows));
}

Reply TableCount(Call& call) { return Count(TableScan(call).items.size()); }

Reply TableDescribe(Call& call) {
  const TableValue* const table = FindTable(call);
  if (table == nullptr) return *call.error();
  std::vector<Reply> items;
  for (TableValue::Column column : table->columns) {
    for (char& c : column.type) c = static_cast<char>(std::toupper(c));
    items.push_back(MapOf({{"name", Reply::Bulk(column.name)},
                           {"type", Reply::Bulk(column.type)},
                           {"key", Count(column.is_key ? 1 : 0)},
                           {"not_null", Count(column.not_null ? 1 : 0)},
                           {"index", Count(column.has_index ? 1 : 0)}}));
  }
  return Reply::Array(std::move(items));
}

Reply TableDrop(Call& call) {
  return Count(call.FindAs<TableValue>(call[0]) != nullptr && call.Erase(call[0]) ? 1 : 0);
}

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
      {"table.describe", kReads, 1, 1, TableDescribe},
      {"table.drop", kWrites, 1, 1, TableDrop},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
