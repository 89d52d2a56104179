#include "scenarios/failure_file.h"

#include <filesystem>
#include <sstream>

#include "core/base/status_macros.h"
#include "net/node/settings/text_file.h"
#include "scenarios/bind.h"
#include "scenarios/loader.h"
#include "scenarios/scenario.pb.h"
#include "scenarios/writer.h"

namespace paxosstore::scenarios {
namespace {

std::string Indented(const std::string& text) {
  std::istringstream lines(text);
  std::string indented;
  for (std::string line; std::getline(lines, line);) indented += "  " + line + "\n";
  return indented;
}

// Returns "steady" for "dir/steady.failure.textproto".
std::string NameOf(const std::string& file) {
  const std::string name = std::filesystem::path(file).filename().string();
  return name.substr(0, name.find('.'));
}

}  // namespace

std::string WriteFailure(const FailureFile& failing, const std::vector<std::string>& remarks) {
  std::string text;
  for (const std::string& remark : remarks) text += remark.empty() ? "#\n" : "# " + remark + "\n";
  FailureFile copy = failing;
  StoredFailure message;
  BindFailure(FieldWriter(&message), &copy);
  message.clear_scenario();
  return text + settings::WriteLines(message) + "scenario {\n" +
         Indented(WriteScenario(failing.scenario)) + "}\n";
}

absl::StatusOr<FailureFile> ParseFailure(std::string_view text, const std::string& file) {
  StoredFailure message;
  FailureFile failing;
  failing.scenario.name = NameOf(file);
  RETURN_IF_ERROR(settings::ReadFields(text, file, &message,
                                       [&](const FieldReader& in) { BindFailure(in, &failing); }));
  return failing;
}

absl::StatusOr<FailureFile> LoadFailure(const std::string& path) {
  ASSIGN_OR_RETURN(const std::string text, ReadText(path));
  return ParseFailure(text, path);
}

}  // namespace paxosstore::scenarios
