// paxsim debug: replays a stored failure in gdb, and stops at an event or at the violation.
#include <paxsim/os.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_format.h"
#include "sim/lib/commands/failure_files.h"
#include "sim/lib/commands/version.h"
#include "sim/lib/reports/embedded_text.h"

namespace paxsim::reports {
extern const EmbeddedText kGdbScript;  // gdb_printers.py and gdb_stops.py
}  // namespace paxsim::reports

namespace paxsim {
namespace {

struct DebugFlags {
  std::string file;
  std::optional<uint64_t> event;
  std::string binary;
  std::vector<std::string> commands;
  bool batch = false;
};

// Returns build/debug/bin/NAME for build/PRESET/bin/NAME, if that is a build of the same commit.
// Otherwise returns the running binary. Sets `*advice` to how to get a debug build.
std::string BinaryToDebug(std::string* advice) {
  const std::filesystem::path own = std::filesystem::read_symlink("/proc/self/exe");
  const std::string name = own.filename();
  const std::string debug = own.parent_path().parent_path().parent_path() / "debug/bin" / name;
  *advice = name.starts_with("paxsim") ? "run: tools/build debug " + name
                                       : "build with -DCMAKE_BUILD_TYPE=Debug";
  if (!std::filesystem::exists(debug)) return own;
  const absl::StatusOr<ProcessOutcome> version = RunProgram(debug, {"--version"});
  // Builds with different uncommitted changes have the same version.
  const bool may_be_stale =
      ProgramCommit().ends_with('+') &&
      std::filesystem::last_write_time(debug) < std::filesystem::last_write_time(own);
  if (version.ok() && version->output.starts_with(ProgramVersion(name))) {
    if (may_be_stale)
      absl::PrintF("The debug build is older than this one; after an edit, %s\n", *advice);
    return debug;
  }
  absl::PrintF("%s is not used, because it was built from another commit.\n", debug);
  return own;
}

int ExecuteDebug(const DebugFlags& flags, const CommandContext& program) {
  FailureCase failing;
  if (const auto code = OpenFailure(flags.file, program, &failing)) return *code;
  // The stored event number is out of date if the code has changed.
  const RunResult result = Rerun(failing);
  if (!flags.event.has_value() && !result.failure.has_value())
    return Refuse(flags.file + ": does not fail any more; --event stops in a run that passes");
  if (result.events > 0 && flags.event > result.events)
    return Refuse(absl::StrFormat("--event: the run ends after event %d", result.events));
  std::string advice = "build with -DCMAKE_BUILD_TYPE=Debug";
  const std::string binary = flags.binary.empty() ? BinaryToDebug(&advice) : flags.binary;
  absl::PrintF("Debugging %s\n", binary);

  std::vector<std::string> commands = {
      "python exec('" + absl::CEscape(std::string(reports::kGdbScript.text)) + "')",
      absl::StrFormat("python paxsim_start(%d, '%s')",
                      result.failure.value_or(Failure()).moment.event, absl::CEscape(advice)),
      flags.event ? "paxsim-event " + std::to_string(*flags.event) : "paxsim-violation"};
  commands.insert(commands.end(), flags.commands.begin(), flags.commands.end());
  std::vector<std::string> arguments = {"gdb", flags.batch ? "-batch" : "-quiet"};
  // The names of the sources are relative to the folder that contains build/PRESET/bin.
  arguments.insert(arguments.end(),
                   {"-directory", std::filesystem::path(binary).parent_path() / "../../.."});
  for (const std::string& command : commands) arguments.insert(arguments.end(), {"-ex", command});
  arguments.insert(arguments.end(), {"--args", binary, "replay", flags.file, "--neighbours", "0"});
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  argv.push_back(nullptr);
  // A PAXSIM_TEST then runs in the process that gdb has started, and has no limit on real time.
  ::setenv("PAXSIM_FORK", "0", /*overwrite=*/1);
  std::fflush(stdout);
  ::execvp(argv[0], argv.data());
  return Refuse(absl::StrFormat("gdb: %s (on Debian: apt-get install gdb)", std::strerror(errno)));
}

}  // namespace

void AddDebug(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<DebugFlags>();
  const CliCommand debug = app.Add(
      "debug", "Replay a stored failure in gdb, and stop at the violation or before an event.");
  debug.Text("FILE", &flags->file, "A stored failure").Required();
  debug.Number("--event", &flags->event,
               "Stop before this event; the story and `why` show the numbers", 1);
  debug
      .Text("--binary", &flags->binary,
            "Debug this build of the program; default: the one in build/debug, or else this one")
      .ExistingFile();
  debug.RepeatedText("--ex", &flags->commands,
                     "Run this gdb command after the stop; may be repeated");
  debug.Flag("--batch", &flags->batch, "Leave gdb after these commands");
  debug.Footer(
      "In gdb, `paxsim-event N` and `paxsim-violation` run the failure again up to that place.\n"
      "To reach a decision, stop before its event, then use `break FILE:LINE` and `continue`.");
  debug.Runs([flags, program] { return ExecuteDebug(*flags, program); });
}

}  // namespace paxsim
