// Finds and reads the scenarios that a command line names.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_SCENARIO_FILES_H_
#define PAXOSSTORE_TOOLS_PAXSIM_SCENARIO_FILES_H_

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

// Loads one scenario. `name` is a path, or the name of a built-in scenario.
absl::StatusOr<NamedScenario> ReadScenario(const std::string& name);

// Loads the scenarios in `names`. Each name is a file, a directory or the name of a built-in
// scenario. If `names` is empty, returns all built-in scenarios.
absl::StatusOr<std::vector<NamedScenario>> ReadScenarios(const std::vector<std::string>& names);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_SCENARIO_FILES_H_
