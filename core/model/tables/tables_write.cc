// TABLE.CREATE, TABLE.INSERT, TABLE.UPSERT, TABLE.UPDATE, TABLE.DELETE, TABLE.DROP. All keep the
// key's expiry.
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/tables/open_table.h"
#include "core/model/tables/table_codec.h"
#include "core/model/tables/table_errors.h"
#include "core/model/tables/table_options.h"

namespace paxosstore::model {
namespace {

// Applies `change` to `row`. Returns an error reply, or nullopt on success.
std::optional<Reply> Change(const TableSchema& schema, RowChange change, Row& row, bool is_new) {
  for (size_t i = 0; i < schema.columns.size(); ++i) {
    if (change.columns[i].has_value()) {
      row[i] = *std::move(change.columns[i]);
    } else if (is_new && schema.columns[i].not_null) {
      return NullError(schema.columns[i]);
    }
  }
  return std::nullopt;
}

enum class RowWrite : uint8_t { kUpsert, kInsert, kUpdate };

// Writes a row. The reply is 1 if the row was created or, for kUpdate, if it existed; otherwise it
// is 0.
Reply PutRow(Table& table, RowChange change, RowWrite write) {
  const TableSchema& schema = table.schema();
  std::string key;
  for (const size_t i : schema.Key()) {
    AppendKeyColumn(schema.columns[i].type, *change.columns[i], key);
  }
  const std::optional<std::string> stored = table.Get(key);
  const bool is_new = !stored.has_value();
  if (write == (is_new ? RowWrite::kUpdate : RowWrite::kInsert)) return Reply::Integer(0);
  std::optional<Row> before;
  if (!is_new) {
    before = DecodeRow(schema, key, *stored);
    if (!before.has_value()) return MalformedRowError();
  }
  const Row none(schema.columns.size());
  Row row = MUTATE(kUpsertForgetsOthers, before.value_or(none), none);
  if (auto error = Change(schema, std::move(change), row, is_new)) return *std::move(error);
  DECISION(CurrentObject(), "writes row {} (is new: {})", key, is_new);
  table.Put(key, before.has_value() ? &*before : nullptr, row);
  return Reply::Integer(is_new || write == RowWrite::kUpdate ? 1 : 0);
}

Reply TablePut(Table& table, Words words, RowWrite write) {
  auto change = ParseRowChange(table.schema(), words);
  if (auto* error = std::get_if<Reply>(&change)) return std::move(*error);
  return PutRow(table, std::get<RowChange>(std::move(change)), write);
}

Reply EvaluateTableCreate(const Command& command, Keyspace& keys) {
  auto parsed = ParseColumns(Words(command.args).subspan(1));
  if (auto* error = std::get_if<Reply>(&parsed)) return std::move(*error);
  std::string schema = Encode(std::get<TableSchema>(parsed));
  const KeyEntry* before = keys.Find(command.args[0]);
  if (HoldsOther(before, KeyType::kTable)) return WrongTypeError();
  if (before != nullptr) return TableExistsError(before->value == schema);
  keys.Create(command.args[0], KeyType::kTable).value = std::move(schema);
  return Reply::Ok();
}

Reply TableDelete(Table& table, Words values) {
  if (values.size() != table.schema().Key().size()) return KeyValuesError(table.schema());
  const auto parsed = ParseKey(table.schema(), values);
  if (const auto* error = std::get_if<Reply>(&parsed)) return *error;
  const std::string& key = std::get<std::string>(parsed);
  const std::optional<std::string> stored = table.Get(key);
  if (!stored.has_value()) return Reply::Integer(0);
  const std::optional<Row> row = DecodeRow(table.schema(), key, *stored);
  if (!row.has_value()) return MalformedRowError();
  table.Delete(key, *row);
  return Reply::Integer(1);
}

Reply EvaluateTableDrop(const Command& command, Keyspace& keys) {
  if (HoldsOther(keys.Find(command.args[0]), KeyType::kTable)) return WrongTypeError();
  return Reply::Integer(keys.Erase(command.args[0]) ? 1 : 0);
}

}  // namespace

std::span<const CommandSpec> TableWrites() {
  static constexpr CommandSpec kRows[] = {
      {"table.create", -5, kGrow, 1, 1, 1, CommandGroup::kTable, "0.1.0",
       "Creates a table with these columns", EvaluateTableCreate},
      {"table.delete", -3, kWriteFast, 1, 1, 1, CommandGroup::kTable, "0.1.0",
       "Removes the row of a primary key", EvaluateOnTable<TableDelete>},
      {"table.drop", 2, kWriteFast, 1, 1, 1, CommandGroup::kTable, "0.3.0", "Removes a table",
       EvaluateTableDrop},
      {"table.insert", -4, kGrowFast, 1, 1, 1, CommandGroup::kTable, "0.3.0",
       "Inserts a row unless there is one with this primary key",
       EvaluateOnTable<TablePut, RowWrite::kInsert>},
      {"table.update", -4, kGrowFast, 1, 1, 1, CommandGroup::kTable, "0.3.0",
       "Changes columns of the row with this primary key, if there is one",
       EvaluateOnTable<TablePut, RowWrite::kUpdate>},
      {"table.upsert", -4, kGrowFast, 1, 1, 1, CommandGroup::kTable, "0.1.0",
       "Inserts a row, or changes columns of the one with this primary key",
       EvaluateOnTable<TablePut, RowWrite::kUpsert>},
  };
  return kRows;
}

}  // namespace paxosstore::model
