// The arguments that select a case and say how to run it, which several commands share.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_RUN_FLAGS_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_RUN_FLAGS_H_

#include <paxsim/case.h>
#include <paxsim/runtime/command_line.h>

#include <string>
#include <vector>

#include "absl/status/statusor.h"

namespace paxsim {

// The values of --until and --continue-past.
struct SettingsFlags {
  std::string until;
  std::vector<std::string> continue_past;

  void AddContinuePast(const CliCommand& command);
  // Returns the settings that the flags stand for. An error names the invalid flag.
  absl::StatusOr<RunSettings> Parse() const;
  // Returns the arguments that repeat the flags, followed by `more`.
  std::vector<std::string> Arguments(const std::vector<std::string>& more) const;
};

// Returns the arguments quoted for a shell, each with a space before it.
std::string QuotedArguments(const std::vector<std::string>& arguments);

// Returns the one case that `name` selects; an empty name selects all. If it selects several, the
// error lists them.
absl::StatusOr<NamedCase> FindOneCase(const Subject& subject, const std::string& name);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_RUN_FLAGS_H_
