// The commands of paxsim. Each has its own file and adds itself to the command line.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_

#include <cstdio>
#include <fstream>
#include <string>

#include "absl/status/status.h"
#include "sim/campaign/exit_codes.h"
#include "sim/store/run/scenario.h"
#include "tools/command_line/command_line.h"
#include "tools/paxsim/trace_output.h"

namespace paxosstore::paxsim {

// How this program was called. `program` is its name in printed replay commands. `argv` is kept for
// restarting as paxsim_planted, the build that contains the planted (deliberate) bugs.
struct Invocation {
  std::string program;
  char** argv;
};

void AddRun(const CliCommand& app, const Invocation& invocation);
void AddReal(const CliCommand& app, const Invocation& invocation);
void AddCalibrate(const CliCommand& app);
void AddCampaign(const CliCommand& app, const Invocation& invocation);
void AddMerge(const CliCommand& app);
void AddReplay(const CliCommand& app, const Invocation& invocation);
void AddShrink(const CliCommand& app, const Invocation& invocation);
void AddBugs(const CliCommand& app, const Invocation& invocation);
void AddCheck(const CliCommand& app);
void AddExplore(const CliCommand& app, const Invocation& invocation);

// Implements `paxsim replay` for a schedule (a sequence of moves) that `paxsim explore` has stored,
// and returns the exit code. `path` ends in .schedule.textproto.
int ReplaySchedule(const std::string& path, TraceOutput& trace, const Invocation& invocation);

// Replaces this process with paxsim_planted, the build with planted bugs, from the same directory
// and with the same arguments. Returns only if this fails, with the exit code.
int HandOverToPlanted(const Invocation& invocation);

// Sets the chance that `scenario` enables each rare but legal choice to `flag`, the value of
// --buggify. An empty `flag` changes nothing. If `flag` is invalid, prints why and returns false.
[[nodiscard]] bool SetBuggify(const std::string& flag, sim::Scenario* scenario);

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

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_H_
