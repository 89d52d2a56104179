// paxsim shrink: makes a failure as small as possible.
#include <cstdio>
#include <memory>
#include <optional>
#include <string>

#include "core/base/status_macros.h"
#include "sim/lib/commands/commands.h"
#include "sim/lib/commands/failure_files.h"
#include "sim/lib/commands/run_flags.h"

namespace paxsim {
namespace {

struct ShrinkFlags {
  std::string source;
  std::optional<uint64_t> seed;
  SettingsFlags settings;
  std::string out;
  uint64_t runs = 3000;
  std::string time;
};

// Runs the seed of the scenario and returns its failure.
absl::StatusOr<FailureCase> CaptureSeed(const ShrinkFlags& flags, const Subject& subject,
                                        const RunSettings& settings) {
  ASSIGN_OR_RETURN(const NamedCase named, FindOneCase(subject, flags.source));
  std::optional<FailureCase> failing = Capture(*named.scenario, *flags.seed, settings);
  if (failing.has_value()) return *std::move(failing);
  return absl::NotFoundError(named.path + ": seed " + std::to_string(*flags.seed) +
                             " does not fail: there is nothing to shrink");
}

std::string OutPath(const ShrinkFlags& flags, const FailureCase& failing) {
  if (!flags.out.empty()) return flags.out;
  if (!flags.seed.has_value()) return flags.source;
  return failing.scenario->name() + "-" + std::to_string(*flags.seed) + kFailureEnding;
}

int ShrinkAndWrite(const ShrinkFlags& flags, FailureCase failing, const CommandContext& program) {
  TimeLimit limit;
  if (const absl::Status started = limit.Start(flags.time); !started.ok()) return Refuse(started);
  std::printf("%s: %s\n", failing.failure.oracle.c_str(), failing.failure.what.c_str());
  std::printf("before: %s\n", DescribeSize(*failing.scenario).c_str());
  std::fflush(stdout);
  ShrinkResult result = ShrinkShowing(std::move(failing), flags.runs, limit);
  std::printf("after:  %s (%llu runs%s)\n", DescribeSize(*result.smallest.scenario).c_str(),
              static_cast<unsigned long long>(result.runs),
              result.finished ? "" : "; not finished: shrink the file again to continue");
  if (const Robustness robustness = result.smallest.robustness; robustness.runs > 0) {
    std::printf("robust: it fails in %u of %u runs with slightly different latencies\n",
                robustness.failed, robustness.runs);
  }
  const std::string path = OutPath(flags, result.smallest);
  if (!WriteFailureFile(result.smallest, result.finished, path, program)) {
    return kBadUsage;
  }
  std::printf("replay: %s replay %s --story\n", ShellQuoted(program.name).c_str(),
              ShellQuoted(path).c_str());
  return limit.ExitCode();
}

int Execute(const ShrinkFlags& flags, const CommandContext& program) {
  CommandHooks& hooks = *program.hooks;
  const absl::StatusOr<RunSettings> settings = flags.settings.Parse();
  if (!settings.ok()) return Refuse(settings.status());
  if (flags.seed.has_value()) {
    if (const auto code = hooks.Begin(CommandHooks::Command::kShrink)) return *code;
    absl::StatusOr<FailureCase> failing = CaptureSeed(flags, *program.subject, *settings);
    if (!failing.ok()) return Refuse(failing.status());
    return ShrinkAndWrite(flags, *std::move(failing), program);
  }
  if (const auto code = hooks.ShrinkOtherFile(flags.source)) return *code;
  FailureCase stored;
  if (const auto code = OpenFailure(flags.source, program, &stored)) return *code;
  stored.continue_past = SettingsOf(stored, *settings).continue_past;
  if (const absl::Status fails = RefreshFailure(flags.source, &stored); !fails.ok())
    return Refuse(fails);
  return ShrinkAndWrite(flags, std::move(stored), program);
}

}  // namespace

void AddShrink(const CliCommand& app, const CommandContext& program) {
  const auto flags = std::make_shared<ShrinkFlags>();
  const CliCommand shrink = app.Add(
      "shrink",
      "Make a failure smaller: remove everything that it does not need, and store the rest.");
  shrink
      .Text("SOURCE", &flags->source, "A stored failure; or, with --seed, a scenario file or name")
      .Required();
  const Argument seed = shrink.Number("--seed", &flags->seed, "The seed that fails");
  shrink.Text("--until", &flags->settings.until, "As in `run`").Needs(seed);
  flags->settings.AddContinuePast(shrink);
  program.hooks->AddShrinkFlags(shrink, seed);
  shrink.Text("--out", &flags->out,
              "Write the result to this file; default: SCENARIO-SEED" +
                  std::string(kFailureEnding) + ", or SOURCE");
  shrink.Number("--runs", &flags->runs, "Stop after this many runs");
  shrink.Text(
      "--time", &flags->time,
      "Stop after this time, such as 30s. As after Ctrl-C, the smallest case so far is written");
  shrink.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxsim
