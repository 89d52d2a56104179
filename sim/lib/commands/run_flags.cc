#include "sim/lib/commands/run_flags.h"

#include <paxsim/runtime/units.h>

#include <algorithm>

#include "core/base/status_macros.h"

namespace paxsim {

void SettingsFlags::AddContinuePast(const CliCommand& command) {
  command.RepeatedText(
      "--continue-past", &continue_past,
      "A violation whose \"oracle: message\" contains this text is known, and does "
      "not fail the run; may be repeated");
}

absl::StatusOr<RunSettings> SettingsFlags::Parse() const {
  RunSettings settings;
  for (const std::string& text : continue_past) {
    if (text.empty()) {
      return absl::InvalidArgumentError("--continue-past: an empty text would hide every failure");
    }
    if (std::ranges::count(settings.continue_past, text) == 0) {
      settings.continue_past.push_back(text);
    }
  }
  if (until.empty()) return settings;
  const absl::StatusOr<Duration> time = units::ParseDuration(until);
  if (!time.ok()) {
    return absl::InvalidArgumentError("--until: " + std::string(time.status().message()));
  }
  settings.until = Instant{} + *time;
  return settings;
}

std::vector<std::string> SettingsFlags::Arguments(const std::vector<std::string>& more) const {
  std::vector<std::string> arguments;
  if (!until.empty()) arguments = {"--until", until};
  for (const std::string& text : continue_past) {
    arguments.insert(arguments.end(), {"--continue-past", text});
  }
  arguments.insert(arguments.end(), more.begin(), more.end());
  return arguments;
}

std::string QuotedArguments(const std::vector<std::string>& arguments) {
  std::string text;
  for (const std::string& argument : arguments) text += " " + ShellQuoted(argument);
  return text;
}

absl::StatusOr<NamedCase> FindOneCase(const Subject& subject, const std::string& name) {
  std::vector<std::string> names;
  if (!name.empty()) names.push_back(name);
  ASSIGN_OR_RETURN(const std::vector<NamedCase> found, subject.Find(names));
  if (found.size() == 1) return found.front();
  if (found.empty()) return absl::NotFoundError("there is no scenario to run");
  std::string message = (name.empty() ? "" : name + ": ") + "name one of these scenarios:";
  for (const NamedCase& named : found) message += "\n  " + named.path;
  return absl::InvalidArgumentError(message);
}

}  // namespace paxsim
