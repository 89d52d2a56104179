#include "core/model/tables/table_options.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/model/arguments.h"
#include "core/model/element_name.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/tables/table_errors.h"

namespace paxosstore::model {
namespace {

bool Is(const std::string& word, std::string_view lower) { return EqualsIgnoreCase(word, lower); }

Projection AllColumns(const TableSchema& schema) {
  Projection columns(schema.columns.size());
  for (size_t i = 0; i < columns.size(); ++i) columns[i] = i;
  return columns;
}

// Parses the column names after COLUMNS, which extend to the end of the command. Returns an error
// reply, or nullopt on success.
std::optional<Reply> TakeProjection(const TableSchema& schema, Words words, Projection& out) {
  if (words.empty()) return SyntaxError();
  out.clear();
  for (const std::string& name : words) {
    const std::optional<size_t> column = schema.Find(name);
    if (!column.has_value()) return UnknownColumnError(name);
    if (std::find(out.begin(), out.end(), *column) != out.end()) return ColumnTwiceError(name);
    out.push_back(*column);
  }
  return std::nullopt;
}

std::optional<Reply> SetOnce(const TableSchema& schema, const std::string& name,
                             std::optional<Datum> datum, RowChange& change) {
  const std::optional<size_t> place = schema.Find(name);
  if (!place.has_value()) return UnknownColumnError(name);
  const Column& column = schema.columns[*place];
  if (change.columns[*place].has_value()) return ColumnTwiceError(name);
  if (!datum.has_value()) return BadValueError(column);
  if (IsNull(*datum) && column.not_null) return NullError(column);
  change.columns[*place] = std::move(datum);
  return std::nullopt;
}

// Returns whether `words` begin with the keyword INDEX. If a type follows, "index" is the name of
// the next column instead.
bool IsIndexTrait(Words words) {
  if (words.empty() || !Is(ArgAt(words, 0), "index")) return false;
  return words.size() == 1 || !ParseColumnType(ArgAt(words, 1)).has_value();
}

// Consumes KEY or NOT NULL in a column definition. Returns false if neither comes next.
bool TakeTrait(Words& words, Column& column) {
  if (!words.empty() && Is(ArgAt(words, 0), "key")) {
    column.key = true;
    words = words.subspan(1);
    return true;
  }
  if (words.size() < 2 || !Is(ArgAt(words, 0), "not") || !Is(ArgAt(words, 1), "null")) return false;
  column.not_null = true;
  words = words.subspan(2);
  return true;
}

std::optional<Condition::Operator> ParseOperator(std::string_view word) {
  using enum Condition::Operator;
  constexpr std::pair<std::string_view, Condition::Operator> kOperators[] = {
      {"=", kEqual},        {"!=", kNotEqual}, {"<", kLess},
      {"<=", kLessOrEqual}, {">", kGreater},   {">=", kGreaterOrEqual}};
  for (const auto& [name, is] : kOperators) {
    if (name == word) return is;
  }
  return std::nullopt;
}

bool Fulfils(const Datum& datum, const Condition& condition) {
  if (IsNull(datum)) return false;
  switch (condition.is) {
    case Condition::Operator::kEqual:
      return datum == condition.value;
    case Condition::Operator::kNotEqual:
      return datum != condition.value;
    case Condition::Operator::kLess:
      return datum < condition.value;
    case Condition::Operator::kLessOrEqual:
      return datum <= condition.value;
    case Condition::Operator::kGreater:
      return datum > condition.value;
    case Condition::Operator::kGreaterOrEqual:
      return datum >= condition.value;
  }
  return false;
}

// Reads the options of TABLE.SCAN one after the other.
class ScanParser {
 public:
  ScanParser(const TableSchema& schema, Words words) : schema_(schema), rest_(words) {
    options_.columns = AllColumns(schema);
  }

  std::variant<ScanOptions, Reply> Parse() {
    while (!rest_.empty()) {
      if (std::optional<Reply> error = TakeOption()) return *std::move(error);
    }
    return std::move(options_);
  }

 private:
  std::optional<Reply> TakeOption() {
    const std::string word = ArgAt(rest_, 0);
    rest_ = rest_.subspan(1);
    if (Is(word, "columns")) {
      return TakeProjection(schema_, std::exchange(rest_, {}), options_.columns);
    }
    if (Is(word, "reverse")) {
      options_.reverse = true;
      return std::nullopt;
    }
    if (Is(word, "limit")) return TakeLimit();
    if (Is(word, "prefix")) return TakePrefix();
    if (Is(word, "from")) return TakeBegin("");
    // The smallest string after a key is that key with a zero byte appended.
    if (Is(word, "after")) return TakeBegin(std::string_view("\0", 1));
    if (Is(word, "to")) return TakeEnd();
    if (Is(word, "where") || (Is(word, "and") && !options_.where.empty())) return TakeCondition();
    return SyntaxError();
  }

  std::optional<Reply> TakeLimit() {
    if (rest_.empty()) return SyntaxError();
    const std::optional<int64_t> limit = ParseInt64(ArgAt(rest_, 0));
    if (!limit.has_value() || *limit <= 0) return LimitError();
    options_.limit = static_cast<uint64_t>(*limit);
    rest_ = rest_.subspan(1);
    return std::nullopt;
  }

  std::optional<Reply> TakeCondition() {
    if (rest_.size() < 3) return SyntaxError();
    const std::optional<size_t> column = schema_.Find(ArgAt(rest_, 0));
    if (!column.has_value()) return UnknownColumnError(ArgAt(rest_, 0));
    const std::optional<Condition::Operator> is = ParseOperator(ArgAt(rest_, 1));
    if (!is.has_value()) return OperatorError(ArgAt(rest_, 1));
    std::optional<Datum> value = ParseDatum(schema_.columns[*column].type, ArgAt(rest_, 2));
    if (!value.has_value()) return BadValueError(schema_.columns[*column]);
    options_.where.push_back({*column, *is, *std::move(value)});
    rest_ = rest_.subspan(3);
    return std::nullopt;
  }

  // Consumes `count` arguments as the values of the first key columns, and encodes them into
  // `bytes`.
  std::optional<Reply> TakeKey(size_t count, std::string& bytes) {
    if (rest_.size() < count) return KeyValuesError(schema_);
    std::variant<std::string, Reply> key = ParseKey(schema_, rest_.first(count));
    if (auto* error = std::get_if<Reply>(&key)) return std::move(*error);
    rest_ = rest_.subspan(count);
    bytes = std::get<std::string>(std::move(key));
    return std::nullopt;
  }

  std::optional<Reply> TakePrefix() {
    const std::optional<int64_t> count = rest_.empty() ? std::nullopt : ParseInt64(ArgAt(rest_, 0));
    const auto key_columns = static_cast<int64_t>(schema_.Key().size());
    if (!count.has_value()) return NotAnIntegerError();
    if (*count < 1 || *count > key_columns) return KeyValuesError(schema_);
    rest_ = rest_.subspan(1);
    std::string bytes;
    if (auto error = TakeKey(static_cast<size_t>(*count), bytes)) return error;
    const std::string end = PrefixEnd(bytes);
    if (!end.empty()) BoundAbove(end);
    options_.from = std::max(options_.from, bytes);
    return std::nullopt;
  }

  std::optional<Reply> TakeBegin(std::string_view behind) {
    std::string bytes;
    if (auto error = TakeKey(schema_.Key().size(), bytes)) return error;
    options_.from = std::max(options_.from, bytes.append(behind));
    return std::nullopt;
  }

  std::optional<Reply> TakeEnd() {
    std::string bytes;
    if (auto error = TakeKey(schema_.Key().size(), bytes)) return error;
    BoundAbove(bytes);
    return std::nullopt;
  }

  // Sets the upper bound, unless a tighter one is already set.
  void BoundAbove(const std::string& bytes) {
    if (!options_.to.has_value() || bytes < *options_.to) options_.to = bytes;
  }

  const TableSchema& schema_;
  Words rest_;
  ScanOptions options_;
};

}  // namespace

std::variant<TableSchema, Reply> ParseColumns(Words words) {
  TableSchema schema;
  while (!words.empty()) {
    Column column{++schema.last_id, ArgAt(words, 0), ColumnType::kInt64, false, false};
    if (!IsColumnName(column.name)) return ColumnNameError(column.name);
    if (schema.Find(column.name).has_value()) return ColumnTwiceError(column.name);
    const std::string type_name = words.size() < 2 ? "" : ArgAt(words, 1);
    const std::optional<ColumnType> type = ParseColumnType(type_name);
    if (!type.has_value()) return ColumnTypeError(column.name, type_name);
    column.type = *type;
    words = words.subspan(2);
    for (bool more = true; more;) {
      more = IsIndexTrait(words);
      if (!more) {
        more = TakeTrait(words, column);
        continue;
      }
      if (schema.index != 0) return SecondIndexError();
      schema.index = column.id;
      words = words.subspan(1);
    }
    column.not_null = column.not_null || column.key;
    schema.columns.push_back(std::move(column));
    if (schema.columns.size() > kColumnsMax) return TooManyColumnsError();
  }
  if (schema.Key().empty()) return NoKeyColumnError();
  return schema;
}

std::variant<RowChange, Reply> ParseRowChange(const TableSchema& schema, Words words) {
  RowChange change;
  change.columns.resize(schema.columns.size());
  for (; !words.empty() && !Is(ArgAt(words, 0), "null"); words = words.subspan(2)) {
    const std::optional<size_t> place = schema.Find(ArgAt(words, 0));
    if (!place.has_value()) return UnknownColumnError(ArgAt(words, 0));
    if (words.size() < 2) return NoValueError(ArgAt(words, 0));
    std::optional<Datum> datum = ParseDatum(schema.columns[*place].type, ArgAt(words, 1));
    if (auto error = SetOnce(schema, ArgAt(words, 0), std::move(datum), change))
      return *std::move(error);
  }
  if (words.size() == 1) return SyntaxError();
  for (size_t i = 1; i < words.size(); ++i) {
    if (auto error = SetOnce(schema, ArgAt(words, i), Datum(), change)) return *std::move(error);
  }
  for (const size_t i : schema.Key()) {
    if (!change.columns[i].has_value()) return KeyColumnMissingError(schema.columns[i]);
  }
  return change;
}

bool Fulfils(const Row& row, const std::vector<Condition>& conditions) {
  return std::ranges::all_of(conditions, [&](const Condition& condition) {
    return Fulfils(row[condition.column], condition);
  });
}

std::variant<std::string, Reply> ParseKey(const TableSchema& schema, Words words) {
  const std::vector<size_t> key = schema.Key();
  if (words.size() > key.size()) return KeyValuesError(schema);
  std::string bytes;
  for (size_t i = 0; i < words.size(); ++i) {
    const Column& column = schema.columns[key[i]];
    const std::optional<Datum> datum = ParseDatum(column.type, ArgAt(words, i));
    if (!datum.has_value()) return BadValueError(column);
    AppendKeyColumn(column.type, *datum, bytes);
  }
  return bytes;
}

std::variant<GetOptions, Reply> ParseGetOptions(const TableSchema& schema, Words words) {
  const size_t count = schema.Key().size();
  if (words.size() < count) return KeyValuesError(schema);
  auto key = ParseKey(schema, words.first(count));
  if (auto* error = std::get_if<Reply>(&key)) return std::move(*error);
  GetOptions options{std::get<std::string>(std::move(key)), AllColumns(schema)};
  words = words.subspan(count);
  if (words.empty()) return options;
  if (!Is(ArgAt(words, 0), "columns")) return SyntaxError();
  if (auto error = TakeProjection(schema, words.subspan(1), options.columns)) {
    return *std::move(error);
  }
  return options;
}

std::variant<ScanOptions, Reply> ParseScanOptions(const TableSchema& schema, Words words) {
  return ScanParser(schema, words).Parse();
}

}  // namespace paxosstore::model
