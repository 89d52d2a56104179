// paxsim shrink: makes a failure as small as possible.
#include <cstdio>
#include <memory>
#include <optional>
#include <string>

#include "core/base/status_macros.h"
#include "tools/paxsim_commands/commands.h"
#include "tools/paxsim_commands/failure_files.h"
#include "tools/paxsim_commands/run_flags.h"

namespace paxosstore::paxsim {
namespace {

struct ShrinkFlags {
  std::string source;
  std::optional<uint64_t> seed;
  SettingsFlags settings;
  std::string out;
  uint64_t runs = 3000;
};

// Runs the seed of the scenario and returns its failure.
absl::StatusOr<sim::FailureCase> CaptureSeed(const ShrinkFlags& flags, const sim::Subject& subject,
                                             const sim::RunSettings& settings) {
  ASSIGN_OR_RETURN(const sim::NamedCase named, FindOneCase(subject, flags.source));
  std::optional<sim::FailureCase> failing = sim::Capture(*named.scenario, *flags.seed, settings);
  if (failing.has_value()) return *std::move(failing);
  return absl::NotFoundError(named.path + ": seed " + std::to_string(*flags.seed) +
                             " does not fail: there is nothing to shrink");
}

std::string OutPath(const ShrinkFlags& flags, const sim::FailureCase& failing,
                    const sim::Subject& subject) {
  if (!flags.out.empty()) return flags.out;
  if (!flags.seed.has_value()) return flags.source;
  return failing.scenario->name() + "-" + std::to_string(*flags.seed) + subject.FailureEnding();
}

int ShrinkAndWrite(const ShrinkFlags& flags, sim::FailureCase failing, const Program& program) {
  std::printf("%s: %s\n", failing.failure.oracle.c_str(), failing.failure.what.c_str());
  std::printf("before: %s\n", sim::DescribeSize(*failing.scenario).c_str());
  sim::ShrinkResult result = ShrinkShowing(std::move(failing), flags.runs);
  std::printf("after:  %s (%llu runs%s)\n", sim::DescribeSize(*result.smallest.scenario).c_str(),
              static_cast<unsigned long long>(result.runs),
              result.finished ? "" : "; not finished, see --runs");
  const std::string path = OutPath(flags, result.smallest, *program.subject);
  if (!WriteFailureFile(result.smallest, result.finished, path, program)) {
    return kBadUsage;
  }
  std::printf("replay: %s replay %s --story\n", ShellQuoted(program.name).c_str(),
              ShellQuoted(path).c_str());
  return kPassed;
}

int Execute(const ShrinkFlags& flags, const Program& program) {
  CommandHooks& hooks = *program.hooks;
  const absl::StatusOr<sim::RunSettings> settings = flags.settings.Parse();
  if (!settings.ok()) return Refuse(settings.status());
  if (flags.seed.has_value()) {
    if (const auto code = hooks.Begin(CommandHooks::Command::kShrink)) return *code;
    absl::StatusOr<sim::FailureCase> failing = CaptureSeed(flags, *program.subject, *settings);
    if (!failing.ok()) return Refuse(failing.status());
    return ShrinkAndWrite(flags, *std::move(failing), program);
  }
  if (const auto code = hooks.ShrinkOtherFile(flags.source)) return *code;
  absl::StatusOr<sim::FailureCase> stored = ReadFailureFile(flags.source, *program.subject);
  if (!stored.ok()) return Refuse(stored.status());
  if (const auto code = hooks.Prepare(*stored->scenario, stored->seed, flags.source)) return *code;
  stored->continue_past = sim::SettingsOf(*stored, *settings).continue_past;
  const sim::RunResult result = sim::Rerun(*stored);
  if (!result.failure.has_value()) return Refuse(flags.source + ": does not fail any more");
  stored->failure = *result.failure;
  stored->trace_hash = result.trace_hash;
  return ShrinkAndWrite(flags, *std::move(stored), program);
}

}  // namespace

void AddShrink(const CliCommand& app, const Program& program) {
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
                  program.subject->FailureEnding() + ", or SOURCE");
  shrink.Number("--runs", &flags->runs, "Stop after this many runs");
  shrink.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxosstore::paxsim
