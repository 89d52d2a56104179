// The commands that the store adds to those of tools/paxsim_commands. Each has its own file and
// adds itself to the command line.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_

#include <optional>
#include <string>

#include "sim/store/run/scenario.h"
#include "tools/command_line/command_line.h"
#include "tools/paxsim_commands/commands.h"
#include "tools/paxsim_commands/trace_output.h"

namespace paxosstore::paxsim {

// How this program was called. `program` is its name in printed replay commands. `argv` is kept for
// restarting as paxsim_planted, the build that contains the planted (deliberate) bugs.
struct Invocation {
  std::string program;
  char** argv;
};

void AddReal(const CliCommand& app, const Invocation& invocation);
void AddCalibrate(const CliCommand& app);
void AddBugs(const CliCommand& app, const Invocation& invocation);
void AddCheck(const CliCommand& app);
void AddExplore(const CliCommand& app, const Invocation& invocation);

// Implements `paxsim replay` for a schedule (a sequence of moves) that `paxsim explore` has stored,
// and returns the exit code. `path` ends in .schedule.textproto.
int ReplaySchedule(const std::string& path, TraceOutput& trace, const Invocation& invocation);

// Replaces this process with paxsim_planted, the build with planted bugs, from the same directory
// and with the same arguments. Returns only if this fails, with the exit code.
int HandOverToPlanted(const Invocation& invocation);

// Activates the planted (deliberate) bug named `bug`, unless the name is empty, and returns
// nullopt. If this binary has no planted bugs, replaces the process with paxsim_planted. Returns an
// exit code if that fails or the name is unknown. `source` is the prefix of the error message.
std::optional<int> SwitchBugOn(const std::string& bug, const std::string& source,
                               const Invocation& invocation);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_
