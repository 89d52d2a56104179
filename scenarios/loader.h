// Reads scenario files. Errors name the file, the line and the field.
#ifndef PAXOSSTORE_SCENARIOS_LOADER_H_
#define PAXOSSTORE_SCENARIOS_LOADER_H_

#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::scenarios {

// Errors use `file`. The scenario's name is the last part of `file` without the suffix. All errors
// in the text are reported, one line each: "steady.textproto:3: workload.clients: 0 is not in
// 1..1000". The scenario of a stored failure (`is_stored`) may have parts without an effect,
// because shrinking leaves them.
absl::StatusOr<sim::Scenario> ParseScenario(std::string_view text, const std::string& file,
                                            bool is_stored = false);

// Returns the contents of a file, or NotFound with the path if it cannot be read.
absl::StatusOr<std::string> ReadText(const std::string& path);

absl::StatusOr<sim::Scenario> LoadScenario(const std::string& path);

// Returns the scenario files (*.textproto) of a folder and of its direct subfolders, in the order
// of their file names. The subfolders "regressions" and "examples" are left out.
absl::StatusOr<std::vector<std::string>> ListScenarios(const std::string& folder);

// Resolves `name`, which is a path to a file or folder, or the bare name of a scenario in one of
// `folders` or their direct subfolders. A NotFound error lists the places that were searched.
absl::StatusOr<std::string> FindScenario(const std::string& name,
                                         const std::vector<std::string>& folders);

}  // namespace paxosstore::scenarios

#endif  // PAXOSSTORE_SCENARIOS_LOADER_H_
