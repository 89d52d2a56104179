// The commands that the store adds to those of sim/lib/commands. Each has its own file and
// adds itself to the command line.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_

#include <optional>
#include <string>

#include "core/runtime/console.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/trace_output.h"
#include "sim/store/library.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

// `program` is the name of this program in the commands that it prints.
void AddReal(const CliCommand& app, const std::string& program);
void AddCalibrate(const CliCommand& app);
void AddBugs(const CliCommand& app);
void AddCheck(const CliCommand& app);
void AddExplore(const CliCommand& app, const std::string& program);

// Implements `paxsim replay` for a schedule (a sequence of moves) that `paxsim explore` has stored,
// and returns the exit code. `path` ends in .schedule.textproto.
int ReplaySchedule(const std::string& path, TraceOutput& trace, const std::string& program);

// Returns an error that begins with `source` if this binary has no planted bugs.
absl::Status RequirePlantedBugs(const std::string& source);

// Activates the planted (deliberate) bug named `bug`, unless the name is empty, and returns
// nullopt. Returns an exit code if the name is unknown or this binary has no planted bugs.
// `source` is the prefix of the error message.
std::optional<int> SwitchBugOn(const std::string& bug, const std::string& source);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_
