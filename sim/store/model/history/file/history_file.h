// Writes and reads the history of one run as a file: the format `store` of `paxsim check`.
//
// The format is JSON with one object per line: a header, then each operation in the order of
// starts. Reading a written file gives the same history. Each history has only one form, except for
// white space and the order of fields. README.md describes the fields.
//
// Disadvantages: text is large, and only the number of lines shows that a file is complete. A digit
// that was changed by hand gives another valid history; this is useful to try the checker.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_HISTORY_FILE_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_HISTORY_FILE_H_

#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "sim/store/model/history/recorded_history.h"

namespace paxosstore::sim {

inline constexpr std::string_view kHistoryFormat = "paxosstore history";
inline constexpr uint64_t kHistoryVersion = 1;

std::string WriteHistory(const RecordedHistory& history);

// Parses the `text` of a history file. Returns InvalidArgument if WriteHistory could not have
// written it. The error names `file`, the line, and the column or field.
absl::StatusOr<RecordedHistory> ReadHistory(std::string_view text, const std::string& file);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_HISTORY_FILE_H_
