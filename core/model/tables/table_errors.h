// Error replies of the table commands. The texts are our own and must not change, because clients
// compare them.
#ifndef PAXOSSTORE_CORE_MODEL_TABLES_TABLE_ERRORS_H_
#define PAXOSSTORE_CORE_MODEL_TABLES_TABLE_ERRORS_H_

#include <string_view>

#include "core/model/reply.h"
#include "core/model/tables/table_schema.h"

namespace paxosstore::model {

Reply NoSuchTableError();
// Returns the error for creating a table that already exists. `same` says whether the existing
// table has the same columns.
Reply TableExistsError(bool same);

// Errors in the column definitions of a new table.
Reply ColumnNameError(std::string_view name);
Reply ColumnTypeError(std::string_view column, std::string_view type);
Reply NoKeyColumnError();
Reply TooManyColumnsError();
Reply SecondIndexError();

Reply ColumnTwiceError(std::string_view name);
Reply UnknownColumnError(std::string_view name);
Reply BadValueError(const Column& column);
Reply NoValueError(std::string_view column);
Reply KeyColumnMissingError(const Column& column);
Reply NullError(const Column& column);
// Returns the error for too few or too many values for the primary key.
Reply KeyValuesError(const TableSchema& schema);
Reply LimitError();
Reply OperatorError(std::string_view word);

// Returns the error for a stored row that cannot be decoded, which means a bug or undetected
// damage.
Reply MalformedRowError();

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_TABLES_TABLE_ERRORS_H_
