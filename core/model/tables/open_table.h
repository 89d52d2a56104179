// An open table: its columns, its rows, and the entries of its index.
//
// Without an index, the name of an element is the encoded key of its row. With one, rows have names
// that begin with 'r'. And each row whose indexed column is not NULL has a second element without a
// value: 'i', that column encoded as in a key, and the key of the row. So the rows with some value
// are found side by side, in the order of their keys.
#ifndef PAXOSSTORE_CORE_MODEL_TABLES_OPEN_TABLE_H_
#define PAXOSSTORE_CORE_MODEL_TABLES_OPEN_TABLE_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "core/model/collection.h"
#include "core/model/command.h"
#include "core/model/tables/table_codec.h"
#include "core/model/tables/table_schema.h"

namespace paxosstore::model {

// Returns the encoded primary key of the row that is stored under the name `element`, or nullopt if
// that name belongs to an index entry.
std::optional<std::string_view> RowKeyIn(const TableSchema& schema, std::string_view element);

class Table {
 public:
  // Opens the table whose rows are stored in `elements`. REQUIRES: `schema` is that table's schema.
  Table(Collection elements, TableSchema schema);

  const TableSchema& schema() const { return schema_; }
  uint64_t size() const { return elements_.size(); }

  // Returns the encoded row with the encoded primary key `key` (table_codec.h), or nullopt if there
  // is no such row.
  std::optional<std::string> Get(std::string_view key) const {
    return elements_.Get(row_prefix_ + std::string(key));
  }
  // Writes `row` under the encoded primary key `key`, and updates the index. `before` is the
  // current row with this key, or null if there is none.
  void Put(std::string_view key, const Row* before, const Row& row);
  void Delete(std::string_view key, const Row& before);

  struct Range {
    std::string_view from;
    std::optional<std::string_view> to;
    bool reverse = false;
  };
  void Scan(const Range& range, Collection::Visit visit) const;
  // Uses the index to visit the rows in `range` whose indexed column equals `value`. REQUIRES: the
  // table has an index, and `value` is not NULL.
  void ScanEqual(const Datum& value, const Range& range, Collection::Visit visit) const;

 private:
  // Returns the common name prefix of the index entries for rows with this value.
  std::string EntryPrefix(const Datum& value) const;
  void ScanBehind(const std::string& prefix, const Range& range, Collection::Visit visit) const;

  Collection elements_;
  TableSchema schema_;
  std::string row_prefix_;
};

std::variant<Table, Reply> OpenTable(Keyspace& keys, std::string_view key);

// Evaluates a table command: opens the table at the command's key, and calls `kFunction` with the
// table, the arguments after the key, and `kArguments`.
template <auto kFunction, auto... kArguments>
Reply EvaluateOnTable(const Command& command, Keyspace& keys) {
  auto opened = OpenTable(keys, command.args[0]);
  if (auto* error = std::get_if<Reply>(&opened)) return std::move(*error);
  return kFunction(std::get<Table>(opened), std::span(command.args).subspan(1), kArguments...);
}

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_TABLES_OPEN_TABLE_H_
