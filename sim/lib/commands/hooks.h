// The places where a program can extend the commands, for example with its own flags. The defaults
// are right for a program that needs no more than its Subject.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_HOOKS_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_HOOKS_H_

#include <paxsim/campaign.h>
#include <paxsim/case.h>
#include <paxsim/runtime/command_line.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "sim/lib/campaign/header.h"

namespace paxsim {

class TraceOutput;

// A hook that returns std::optional<int> returns nullopt to let the command continue, and otherwise
// the exit code with which it ends.
class CommandHooks {
 public:
  enum class Command : uint8_t { kRun, kCampaign, kShrink };
  struct ShownRun {
    RunResult result;
    std::string summary;  // the text to print; it ends with reports::OutcomeText
  };

  virtual ~CommandHooks() = default;

  virtual void AddRunFlags(const CliCommand& /*run*/) {}
  virtual void AddCampaignFlags(const CliCommand& /*campaign*/) {}
  // Adds the program's own flags to `shrink`. `seed` is its flag --seed, which such a flag may
  // require.
  virtual void AddShrinkFlags(const CliCommand& /*shrink*/, const Argument& /*seed*/) {}
  virtual void AddReplayFlags(const CliCommand& /*replay*/) {}
  // Returns the arguments that repeat the program's own flags in a printed `command`.
  virtual std::vector<std::string> FlagsToRepeat(Command /*command*/) const { return {}; }

  // Is called before `command` asks the subject for cases.
  virtual std::optional<int> Begin(Command /*command*/) { return std::nullopt; }
  // Is called before `run` runs its case, and before the case of a stored failure runs. `source`
  // names the origin of the case in error messages.
  virtual std::optional<int> Prepare(const Case& /*scenario*/, uint64_t /*seed*/,
                                     const std::string& /*source*/) {
    return std::nullopt;
  }
  // Runs `scenario` with `seed` for the commands `run` and `replay`, and returns the result with
  // the
  // summary to print. The parameter `replay` is the shell command that repeats the run. Returns
  // nullopt, after printing why, if one of the program's own flags is invalid.
  virtual std::optional<ShownRun> Show(const Case& scenario, uint64_t seed,
                                       const RunSettings& settings, const std::string& replay);
  // Writes the program's own files about the run that Show has just made. Returns false, after
  // printing why, if that fails.
  [[nodiscard]] virtual bool WriteRunFiles() { return true; }
  // Adds what only the program knows to a recorded trace, before the trace is written.
  virtual void CompleteTrace(Trace* /*trace*/) const {}
  // Adds canaries, the program's settings and its own catalogue to a campaign. An error names the
  // invalid flag.
  virtual absl::Status CompleteCampaign(CampaignPlan* /*plan*/, CampaignHeader* /*header*/) {
    return absl::OkStatus();
  }

  // ReplayOtherFile and ShrinkOtherFile let the program handle a file that is not a stored failure.
  // `in_words` is true if a flag such as --story or --event asks for details of the run.
  virtual std::optional<int> ReplayOtherFile(const std::string& /*file*/, bool /*in_words*/,
                                             TraceOutput& /*trace*/) {
    return std::nullopt;
  }
  virtual std::optional<int> ShrinkOtherFile(const std::string& /*file*/) { return std::nullopt; }
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_HOOKS_H_
