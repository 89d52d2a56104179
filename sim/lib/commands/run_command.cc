// paxsim run: one seed of one scenario.
#include <paxsim/search.h>

#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "sim/lib/campaign/other_process.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/run_flags.h"
#include "sim/lib/commands/trace_output.h"

namespace paxsim {
namespace {

struct RunFlags {
  explicit RunFlags(const CommandHooks* hooks) : trace(hooks) {}

  std::string scenario;
  uint64_t seed = 1;
  SettingsFlags settings;
  bool verbose = false;
  bool check_determinism = false;
  std::string rerun_with;
  std::string trace_log;
  TraceOutput trace;
};

// Runs the seed once more in another process; prints the first difference.
int CompareRuns(const RunFlags& flags, const SeedRun& run) {
  const auto difference = DifferenceInOtherProcess(run, flags.rerun_with);
  if (!difference.has_value()) {
    std::printf("deterministic: an equal trace in another process\n");
    return kPassed;
  }
  std::printf("NOT deterministic: %s\n", difference->c_str());
  return kFailureFound;
}

int Execute(RunFlags& flags, const CommandContext& program) {
  CommandHooks& hooks = *program.hooks;
  if (const auto code = hooks.Begin(CommandHooks::Command::kRun)) return *code;
  const absl::StatusOr<NamedCase> named = FindOneCase(*program.subject, flags.scenario);
  if (!named.ok()) return Refuse(named.status());
  if (const auto code = hooks.Prepare(*named->scenario, flags.seed, named->path)) return *code;
  const absl::StatusOr<RunSettings> given = flags.settings.Parse();
  if (!given.ok()) return Refuse(given.status());
  RunSettings settings = *given;
  settings.record = !flags.trace_log.empty();
  if (flags.verbose) {
    settings.trace = [](const std::string& line) { std::printf("%s\n", line.c_str()); };
  }
  if (!flags.trace.Prepare(&settings.recording)) return kBadUsage;
  const std::vector<std::string> arguments =
      flags.settings.Arguments(hooks.FlagsToRepeat(CommandHooks::Command::kRun));
  const std::string replay = ShellQuoted(program.name) + " run " + ShellQuoted(named->path) +
                             " --seed " + std::to_string(flags.seed) + QuotedArguments(arguments);
  const auto shown = hooks.Show(*named->scenario, flags.seed, settings, replay);
  if (!shown.has_value()) return kBadUsage;
  std::printf("%s", shown->summary.c_str());
  if (settings.record && !WriteText(flags.trace_log, shown->result.trace_log)) {
    return Refuse("--trace-log: cannot write " + flags.trace_log);
  }
  if (!hooks.WriteRunFiles() || !flags.trace.Write(replay)) return kBadUsage;
  if (shown->result.failure.has_value()) return kFailureFound;
  const std::optional<Failure>& allowed = shown->result.allowed_failure;
  const bool undecided = allowed.has_value() && allowed->oracle == kHistoryUndecided;
  if (!flags.check_determinism) return undecided ? kNoVerdict : kPassed;
  return CompareRuns(flags, {*named, flags.seed, arguments, *given, shown->result.trace_hash});
}

}  // namespace

void AddRun(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<RunFlags>(program.hooks);
  const CliCommand run = app.Add("run", "Run one seed of one scenario and print what happened.");
  run.Text("SCENARIO", &flags->scenario,
           "The name or the file of a scenario; without it, the scenarios are listed");
  run.Number("--seed", &flags->seed, "The seed decides everything that is random");
  run.Text("--until", &flags->settings.until, "Stop at this virtual time, such as 2.5s");
  flags->settings.AddContinuePast(run);
  run.Flag("--verbose", &flags->verbose, "Print every message, fault and answer");
  const Argument twice = run.Flag("--check-determinism", &flags->check_determinism,
                                  "Run again in another process and report the first difference");
  run.Text("--rerun-with", &flags->rerun_with,
           "Use this binary for the second run, such as another build of this program")
      .ExistingFile()
      .Needs(twice);
  run.Text("--trace-log", &flags->trace_log,
           "Write what --check-determinism compares to this file: everything that decides the run, "
           "in order");
  flags->trace.AddTo(run);
  program.hooks->AddRunFlags(run);
  run.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxsim
