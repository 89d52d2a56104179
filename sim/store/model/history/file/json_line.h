// Reads one line of JSON strictly: one value and nothing after it, no repeated name in an object,
// and no deeper nesting than we write.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_JSON_LINE_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_JSON_LINE_H_

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxosstore::sim {

// Parses `line` as exactly one JSON value, without duplicate names or very deep nesting. An error
// message begins with `place` ("FILE:LINE"), followed by the column if it is known.
absl::StatusOr<nlohmann::json> ParseJsonLine(std::string_view line, const std::string& place);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_FILE_JSON_LINE_H_
