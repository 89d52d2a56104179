// paxsim replay: repeats a stored failure bit for bit.
#include <cstdio>
#include <memory>
#include <string>

#include "absl/strings/str_format.h"
#include "sim/shrink/failure_case.h"
#include "tools/paxsim_commands/commands.h"
#include "tools/paxsim_commands/failure_files.h"
#include "tools/paxsim_commands/trace_output.h"

namespace paxosstore::paxsim {
namespace {

struct ReplayFlags {
  explicit ReplayFlags(const CommandHooks* hooks) : trace(hooks) {}

  std::string file;
  bool verbose = false;
  bool story = false;
  TraceOutput trace;
};

int Judge(const sim::FailureCase& stored, const sim::RunResult& report) {
  if (!report.failure.has_value()) {
    std::printf("It does not fail any more; the stored failure was: %s: %s\n",
                stored.failure.oracle.c_str(), stored.failure.what.c_str());
    return kPassed;
  }
  if (report.trace_hash == stored.trace_hash && report.failure->what == stored.failure.what) {
    absl::PrintF("As stored, bit for bit: trace hash %016x\n", report.trace_hash);
  } else if (report.failure->oracle == stored.failure.oracle) {
    absl::PrintF("The same oracle fails, on another trace: %016x, the stored hash is %016x\n",
                 report.trace_hash, stored.trace_hash);
  } else {
    std::printf("Another oracle fails; the stored one was: %s\n", stored.failure.oracle.c_str());
  }
  return kFailureFound;
}

int Execute(ReplayFlags& flags, const Program& program) {
  CommandHooks& hooks = *program.hooks;
  const bool in_words = flags.story || flags.verbose;
  if (const auto code = hooks.ReplayOtherFile(flags.file, in_words, flags.trace)) return *code;
  const absl::StatusOr<sim::FailureCase> stored = ReadFailureFile(flags.file, *program.subject);
  if (!stored.ok()) return Refuse(stored.status());
  if (const auto code = hooks.Prepare(*stored->scenario, stored->seed, flags.file)) return *code;
  sim::RunSettings settings = sim::SettingsOf(*stored);
  if (flags.verbose) {
    settings.trace = [](const std::string& line) { std::printf("%s\n", line.c_str()); };
  }
  if (!flags.trace.Prepare(&settings.recording)) return kBadUsage;
  const std::string again = ShellQuoted(program.name) + " replay " + ShellQuoted(flags.file);
  const auto shown = hooks.Show(*stored->scenario, stored->seed, settings, again);
  if (!shown.has_value()) return kBadUsage;
  if (flags.story && shown->result.failure.has_value()) {
    for (const std::string& line : sim::TellStory(*stored)) std::printf("%s\n", line.c_str());
  }
  std::printf("%s", shown->summary.c_str());
  if (!flags.trace.Write(again)) return kBadUsage;
  return Judge(*stored, shown->result);
}

}  // namespace

void AddReplay(const CliCommand& app, const Program& program) {
  const auto flags = std::make_shared<ReplayFlags>(program.hooks);
  const CliCommand replay =
      app.Add("replay", "Run a stored failure again. Exit code 1: it still fails, 0: it does not.");
  replay
      .Text("FILE", &flags->file,
            "A *" + program.subject->FailureEnding() +
                " from `campaign --out` or `shrink`, or another file for which a command has "
                "printed `replay`")
      .Required();
  replay.Flag("--story", &flags->story, "Print the story of the failure: what happened, and when");
  replay.Flag("--verbose", &flags->verbose, "Print every message, fault and answer");
  flags->trace.AddTo(replay);
  program.hooks->AddReplayFlags(replay);
  replay.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxosstore::paxsim
