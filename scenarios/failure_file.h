// Reads and writes stored failures. Each is one text file, which is enough to reproduce it.
#ifndef PAXOSSTORE_SCENARIOS_FAILURE_FILE_H_
#define PAXOSSTORE_SCENARIOS_FAILURE_FILE_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/shrink/failure_case.h"

namespace paxosstore::scenarios {

inline constexpr char kFailureEnding[] = ".failure.textproto";

// Returns the text of the file: `remarks` as comment lines, then the part that ParseFailure reads.
std::string WriteFailure(const sim::FailureCase& failing, const std::vector<std::string>& remarks);

// Errors name `file`, the line and the field.
absl::StatusOr<sim::FailureCase> ParseFailure(std::string_view text, const std::string& file);
absl::StatusOr<sim::FailureCase> LoadFailure(const std::string& path);

}  // namespace paxosstore::scenarios

#endif  // PAXOSSTORE_SCENARIOS_FAILURE_FILE_H_
