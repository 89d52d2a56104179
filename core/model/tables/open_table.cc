#include "core/model/tables/open_table.h"

#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/model/element_name.h"
#include "core/model/errors.h"
#include "core/model/tables/table_errors.h"

namespace paxosstore::model {
namespace {

constexpr char kRow = 'r';
constexpr char kIndexEntry = 'i';

const Datum& Indexed(const TableSchema& schema, const Row& row) {
  return row[*schema.IndexedColumn()];
}

}  // namespace

std::optional<std::string_view> RowKeyIn(const TableSchema& schema, std::string_view element) {
  if (schema.index == 0) return element;
  if (!element.starts_with(kRow)) return std::nullopt;
  return element.substr(1);
}

Table::Table(Collection elements, TableSchema schema)
    : elements_(std::move(elements)),
      schema_(std::move(schema)),
      row_prefix_(schema_.index == 0 ? "" : std::string(1, kRow)) {}

std::string Table::EntryPrefix(const Datum& value) const {
  std::string prefix(1, kIndexEntry);
  AppendKeyColumn(schema_.columns[*schema_.IndexedColumn()].type, value, prefix);
  return prefix;
}

void Table::Put(std::string_view key, const Row* before, const Row& row) {
  elements_.Put(row_prefix_ + std::string(key), EncodeRow(schema_, row), before == nullptr);
  if (schema_.index == 0) return;
  const Datum& now = Indexed(schema_, row);
  if (before != nullptr) {
    const Datum& then = Indexed(schema_, *before);
    if (then == now) return;
    DECISION(CurrentObject(), "changes the indexed column of row {}", key);
    if (!IsNull(then)) elements_.Remove(EntryPrefix(then).append(key), /*counts=*/false);
  }
  if (PLANTED_BUG(kIndexMissesChanges) && before != nullptr) return;
  if (!IsNull(now)) elements_.Put(EntryPrefix(now).append(key), {}, /*is_new=*/false);
}

void Table::Delete(std::string_view key, const Row& before) {
  if (schema_.index != 0 && !IsNull(Indexed(schema_, before))) {
    elements_.Remove(EntryPrefix(Indexed(schema_, before)).append(key), /*counts=*/false);
  }
  elements_.Remove(row_prefix_ + std::string(key));
}

void Table::ScanBehind(const std::string& prefix, const Range& range,
                       Collection::Visit visit) const {
  const std::string from = prefix + std::string(range.from);
  const std::string to = range.to.has_value() ? prefix + std::string(*range.to) : PrefixEnd(prefix);
  Collection::Range names{from, {}, range.reverse};
  if (!to.empty()) names.to = to;
  elements_.Scan(names, [&](std::string_view name, std::string_view value) {
    return visit(name.substr(prefix.size()), value);
  });
}

void Table::Scan(const Range& range, Collection::Visit visit) const {
  ScanBehind(row_prefix_, range, visit);
}

void Table::ScanEqual(const Datum& value, const Range& range, Collection::Visit visit) const {
  constexpr auto kKeysAtOnce = THRESHOLD(kTableIndexKeys, size_t{64});
  const std::string prefix = EntryPrefix(value);
  std::string from(range.from);
  std::optional<std::string> to(range.to);
  std::vector<std::string> keys;
  do {
    keys.clear();
    ScanBehind(prefix, {from, to, range.reverse}, [&](std::string_view key, std::string_view) {
      keys.emplace_back(key);
      return keys.size() < kKeysAtOnce;
    });
    for (const std::string& key : keys) {
      if (!visit(key, Get(key).value_or(""))) return;
    }
    if (keys.empty()) return;
    if (range.reverse) {
      to = keys.back();
    } else {
      from = keys.back() + '\0';
    }
  } while (keys.size() == kKeysAtOnce);
}

std::variant<Table, Reply> OpenTable(Keyspace& keys, std::string_view key) {
  Collection elements(keys, key, KeyType::kTable);
  if (elements.wrong_type()) return WrongTypeError();
  if (elements.entry() == nullptr) return NoSuchTableError();
  auto schema = DecodeTableSchema(elements.entry()->value);
  CHECK(schema.ok());  // decoding the state has already checked it
  return Table(elements, *std::move(schema));
}

}  // namespace paxosstore::model
