#include "core/model/tables/table_errors.h"

#include <string>

#include "core/model/errors.h"

namespace paxosstore::model {
namespace {

Reply OfColumn(std::string_view column, const std::string& what) {
  return Reply::Error("ERR column '" + Quotable(column) + "' " + what);
}

}  // namespace

Reply NoSuchTableError() { return Reply::Error("ERR no such table"); }

Reply TableExistsError(bool same) {
  return Reply::Error(same ? "ERR the table exists already"
                           : "ERR the table exists already, with other columns");
}

Reply ColumnNameError(std::string_view name) {
  return Reply::Error("ERR invalid column name '" + Quotable(name) + "'");
}

Reply ColumnTypeError(std::string_view column, std::string_view type) {
  return OfColumn(column, "has no known type: '" + Quotable(type) + "'");
}

Reply NoKeyColumnError() { return Reply::Error("ERR no column is a KEY"); }

Reply TooManyColumnsError() {
  return Reply::Error("ERR more than " + std::to_string(kColumnsMax) + " columns");
}

Reply SecondIndexError() { return Reply::Error("ERR a table can have one INDEX"); }

Reply ColumnTwiceError(std::string_view name) { return OfColumn(name, "is named twice"); }

Reply UnknownColumnError(std::string_view name) {
  return Reply::Error("ERR no such column: '" + Quotable(name) + "'");
}

Reply BadValueError(const Column& column) {
  return OfColumn(column.name, "takes values of type " + std::string(ToString(column.type)));
}

Reply NoValueError(std::string_view column) { return OfColumn(column, "is given no value"); }

Reply KeyColumnMissingError(const Column& column) {
  return OfColumn(column.name, "belongs to the primary key and has to be given");
}

Reply NullError(const Column& column) { return OfColumn(column.name, "must not be NULL"); }

Reply KeyValuesError(const TableSchema& schema) {
  std::string names;
  for (const size_t i : schema.Key()) {
    names += (names.empty() ? "" : ", ") + schema.columns[i].name;
  }
  return Reply::Error("ERR the primary key takes values for: " + names);
}

Reply LimitError() { return Reply::Error("ERR LIMIT takes a number greater than zero"); }

Reply OperatorError(std::string_view word) {
  return Reply::Error("ERR '" + Quotable(word) + "' is none of the operators = != < <= > >=");
}

Reply MalformedRowError() { return Reply::Error("ERR the table holds a malformed row"); }

}  // namespace paxosstore::model
