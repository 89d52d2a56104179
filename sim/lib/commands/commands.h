// The commands that every program under test has. Each has its own file and adds itself to the
// command line.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_COMMANDS_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_COMMANDS_H_

#include <paxsim/case.h>
#include <paxsim/runtime/command_line.h>

#include <cstdio>
#include <fstream>
#include <string>

#include "absl/status/status.h"
#include "sim/lib/campaign/exit_codes.h"
#include "sim/lib/commands/hooks.h"

namespace paxsim {

// The program under test. `subject` and `hooks` must outlive the command line.
struct CommandContext {
  std::string name;  // the name of the binary in printed commands
  const Subject* subject;
  CommandHooks* hooks;
};

void AddRun(const CliCommand& app, const CommandContext& program);
void AddCampaign(const CliCommand& app, const CommandContext& program);
void AddCompare(const CliCommand& app, const CommandContext& program);
void AddMerge(const CliCommand& app, const CommandContext& program);
void AddReplay(const CliCommand& app, const CommandContext& program);
void AddShrink(const CliCommand& app, const CommandContext& program);
void AddWhy(const CliCommand& app, const CommandContext& program);
void AddDebug(const CliCommand& app, const CommandContext& program);

// Adds --version, runs the command that the arguments select, and returns its exit code. Returns
// kBadUsage instead of kPassed if the standard output could not be written.
int RunCommandLine(CommandLine& line, int argc, char** argv);

// Prints `why` to standard error, and returns the exit code for bad usage.
inline int Refuse(const std::string& why) {
  std::fprintf(stderr, "%s\n", why.c_str());
  return kBadUsage;
}
inline int Refuse(const absl::Status& why) { return Refuse(std::string(why.message())); }

// Overwrites the file at `path` with `text`, not atomically. Returns false if that fails.
[[nodiscard]] inline bool WriteText(const std::string& path, const std::string& text) {
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  return file.good();
}

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_COMMANDS_H_
