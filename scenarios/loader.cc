#include "scenarios/loader.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <utility>

#include "absl/status/status.h"
#include "core/base/status_macros.h"
#include "net/node/settings/text_file.h"
#include "scenarios/bind.h"
#include "scenarios/scenario.pb.h"

namespace paxosstore::scenarios {
namespace {

namespace fs = std::filesystem;

constexpr char kEnding[] = ".textproto";
constexpr char kRegressionsFolder[] = "regressions", kExamplesFolder[] = "examples";

// Returns the scenario files that lie directly in `folder`.
std::vector<std::string> FilesIn(const fs::path& folder, std::error_code& error) {
  std::vector<std::string> paths;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    const std::string path = entry.path().string();
    if (path.ends_with(kEnding)) paths.push_back(path);
  }
  return paths;
}

// Returns the direct subfolders in the order of their names, or none if `folder` cannot be read.
std::vector<fs::path> SubfoldersOf(const fs::path& folder) {
  std::vector<fs::path> subfolders;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    if (entry.is_directory(error)) subfolders.push_back(entry.path());
  }
  std::ranges::sort(subfolders);
  return subfolders;
}

// Replaces the names that some oracles had in release 1.0.0, so that its scenario files still load.
void UpdateOracleNames(std::vector<std::string>* names) {
  for (std::string& name : *names) {
    if (name == "pipelined commands run in order") name = "replies match their commands";
    if (name == "watch sees every change") name = "WATCH isolates";
    if (name == "scans are complete and end") name = "listings are complete";
  }
}

}  // namespace

absl::StatusOr<sim::Scenario> ParseScenario(std::string_view text, const std::string& file,
                                            bool is_stored) {
  Scenario message;
  sim::Scenario scenario;
  scenario.name = fs::path(file).stem().string();
  RETURN_IF_ERROR(settings::ReadFields(text, file, &message, [&](const FieldReader& in) {
    BindScenario(in, &scenario);
    UpdateOracleNames(&scenario.may_fail);
    LoadLuaProgram(in, fs::path(file).parent_path().string(), &scenario);
    if (!is_stored) RejectInertParts(in, scenario);
  }));
  return scenario;
}

absl::StatusOr<std::string> ReadText(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  std::ostringstream text;
  text << in.rdbuf();
  if (!in) return absl::NotFoundError(path + ": cannot be read");
  return text.str();
}

absl::StatusOr<sim::Scenario> LoadScenario(const std::string& path) {
  ASSIGN_OR_RETURN(const std::string text, ReadText(path));
  return ParseScenario(text, path);
}

absl::StatusOr<std::vector<std::string>> ListScenarios(const std::string& folder) {
  std::error_code error;
  std::vector<std::string> paths = FilesIn(folder, error);
  if (error) return absl::NotFoundError(folder + ": " + error.message());
  for (const fs::path& subfolder : SubfoldersOf(folder)) {
    if (subfolder.filename() == kRegressionsFolder || subfolder.filename() == kExamplesFolder)
      continue;
    for (std::string& path : FilesIn(subfolder, error)) paths.push_back(std::move(path));
    if (error) return absl::NotFoundError(subfolder.string() + ": " + error.message());
  }
  if (paths.empty()) return absl::NotFoundError(folder + ": holds no *" + kEnding + " files");
  // The scenario of a seed depends on this order, so moving a file must not change it.
  std::ranges::sort(paths, {}, [](const std::string& path) {
    return std::pair(fs::path(path).filename().string(), path);
  });
  return paths;
}

absl::StatusOr<std::string> FindScenario(const std::string& name,
                                         const std::vector<std::string>& folders) {
  // A folder without scenarios, such as the results of a campaign, does not hide a scenario.
  std::error_code error;
  if (fs::exists(name) && (!fs::is_directory(name) || !FilesIn(name, error).empty())) return name;
  std::string tried = name;
  for (const std::string& folder : folders) {
    std::vector<fs::path> places = SubfoldersOf(folder);
    places.insert(places.begin(), folder);
    for (const fs::path& place : places) {
      if (const fs::path path = place / (name + kEnding); fs::exists(path)) return path.string();
    }
    tried += ", " + (fs::path(folder) / (name + kEnding)).string();
  }
  if (fs::exists(name)) return name;
  return absl::NotFoundError("no scenario " + name + "; looked for " + tried +
                             ", and in the subdirectories");
}

}  // namespace paxosstore::scenarios
