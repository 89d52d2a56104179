#include "tools/paxsim/scenario_files.h"

#include <paxsim/os.h>

#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

#include "core/base/status_macros.h"
#include "scenarios/loader.h"

namespace paxosstore::sim {
namespace {

// Returns the folder of the scenarios that a package has installed with this program, if there is
// one. The installed program is in PREFIX/lib/paxosstore.
std::optional<std::filesystem::path> InstalledScenarios() {
  const std::filesystem::path folder = ProgramBeside("../../share/paxosstore/scenarios");
  std::error_code error;
  if (!std::filesystem::is_directory(folder, error)) return std::nullopt;
  return folder.lexically_normal();
}

// A bare name is searched in ./scenarios, and then among the installed scenarios or in the source
// tree. An installed program also accepts the paths of the source tree, which the documents use.
absl::StatusOr<std::string> PathOfScenario(const std::string& name) {
  const std::optional<std::filesystem::path> installed = InstalledScenarios();
  if (!installed) return scenarios::FindScenario(name, {"scenarios", PAXOSSTORE_SCENARIOS_DIR});
  absl::StatusOr<std::string> found =
      scenarios::FindScenario(name, {"scenarios", installed->string()});
  const std::filesystem::path as_in_sources = installed->parent_path() / name;
  if (!found.ok() && std::filesystem::exists(as_in_sources)) return as_in_sources.string();
  return found;
}

absl::Status AddFile(const std::string& path, std::vector<NamedScenario>* scenarios) {
  ASSIGN_OR_RETURN(sim::Scenario scenario, scenarios::LoadScenario(path));
  scenarios->push_back({path, std::move(scenario)});
  return absl::OkStatus();
}

std::string BuiltInFolder() {
  if (const auto installed = InstalledScenarios()) return installed->string();
  return std::filesystem::is_directory("scenarios") ? "scenarios" : PAXOSSTORE_SCENARIOS_DIR;
}

}  // namespace

absl::StatusOr<NamedScenario> ReadScenario(const std::string& name) {
  ASSIGN_OR_RETURN(const std::string path, PathOfScenario(name));
  ASSIGN_OR_RETURN(sim::Scenario scenario, scenarios::LoadScenario(path));
  return NamedScenario{path, std::move(scenario)};
}

absl::StatusOr<std::vector<NamedScenario>> ReadScenarios(const std::vector<std::string>& names) {
  std::vector<NamedScenario> scenarios;
  const std::vector<std::string> all = {BuiltInFolder()};
  for (const std::string& name : names.empty() ? all : names) {
    ASSIGN_OR_RETURN(const std::string path, PathOfScenario(name));
    if (!std::filesystem::is_directory(path)) {
      RETURN_IF_ERROR(AddFile(path, &scenarios));
      continue;
    }
    ASSIGN_OR_RETURN(const std::vector<std::string> files, scenarios::ListScenarios(path));
    for (const std::string& file : files) RETURN_IF_ERROR(AddFile(file, &scenarios));
  }
  return scenarios;
}

}  // namespace paxosstore::sim
