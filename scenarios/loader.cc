#include "scenarios/loader.h"

#include <algorithm>
#include <filesystem>

#include "absl/status/status.h"
#include "core/base/status_macros.h"
#include "scenarios/bind.h"
#include "scenarios/failure_file.h"
#include "scenarios/scenario.pb.h"
#include "settings/text_file.h"

namespace paxosstore::scenarios {
namespace {

namespace fs = std::filesystem;

constexpr char kEnding[] = ".textproto";

}  // namespace

absl::StatusOr<sim::Scenario> ParseScenario(std::string_view text, const std::string& file) {
  Scenario message;
  sim::Scenario scenario;
  scenario.name = fs::path(file).stem().string();
  RETURN_IF_ERROR(settings::ReadFields(text, file, &message, [&](const FieldReader& in) {
    BindScenario(in, &scenario);
    RejectInertParts(in, scenario);
  }));
  return scenario;
}

absl::StatusOr<sim::Scenario> LoadScenario(const std::string& path) {
  ASSIGN_OR_RETURN(const std::string text, settings::ReadText(path));
  return ParseScenario(text, path);
}

absl::StatusOr<std::vector<std::string>> ListScenarios(const std::string& folder) {
  std::vector<std::string> paths;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    const std::string path = entry.path().string();
    if (path.ends_with(kEnding) && !path.ends_with(kFailureEnding)) paths.push_back(path);
  }
  if (error) return absl::NotFoundError(folder + ": " + error.message());
  if (paths.empty()) return absl::NotFoundError(folder + ": holds no *" + kEnding + " files");
  std::sort(paths.begin(), paths.end());
  return paths;
}

absl::StatusOr<std::string> FindScenario(const std::string& name,
                                         const std::vector<std::string>& folders) {
  // A folder without scenarios, such as the results of one, hides none.
  if (fs::exists(name) && (!fs::is_directory(name) || ListScenarios(name).ok())) return name;
  std::string tried = name;
  for (const std::string& folder : folders) {
    const std::string path = (fs::path(folder) / (name + kEnding)).string();
    if (fs::exists(path)) return path;
    tried += ", " + path;
  }
  if (fs::exists(name)) return name;
  return absl::NotFoundError("no scenario " + name + "; looked for " + tried);
}

}  // namespace paxosstore::scenarios
