// paxsim shrink: makes a failure as small as possible.
#include <cstdio>
#include <memory>
#include <optional>
#include <string>

#include "core/base/status_macros.h"
#include "net/node/settings/units.h"
#include "scenarios/failure_file.h"
#include "scenarios/schedule_file.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/planted.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/failure_files.h"
#include "tools/paxsim/scenario_files.h"

namespace paxosstore::paxsim {
namespace {

struct ShrinkFlags {
  std::string source;
  std::optional<uint64_t> seed;
  std::string until;
  std::string bug;
  std::string buggify;
  std::string out;
  uint64_t runs = 3000;
};

// Runs the seed of the scenario and returns its failure.
absl::StatusOr<sim::FailureCase> CaptureSeed(const ShrinkFlags& flags) {
  ASSIGN_OR_RETURN(NamedScenario named, ReadScenario(flags.source));
  if (!SetBuggify(flags.buggify, &named.scenario)) {
    return absl::InvalidArgumentError("nothing was shrunk");
  }
  sim::RunOptions options;
  if (!flags.until.empty()) {
    const absl::StatusOr<Duration> until = settings::ParseDuration(flags.until);
    if (!until.ok()) {
      return absl::InvalidArgumentError("--until: " + std::string(until.status().message()));
    }
    options.until = Instant{} + *until;
  }
  std::optional<sim::FailureCase> failing = sim::Capture(named.scenario, *flags.seed, options);
  if (!failing.has_value()) {
    return absl::NotFoundError(named.path + ": seed " + std::to_string(*flags.seed) +
                               " does not fail: there is nothing to shrink");
  }
  failing->bug = flags.bug;
  return *std::move(failing);
}

std::string OutPath(const ShrinkFlags& flags, const sim::FailureCase& failing) {
  if (!flags.out.empty()) return flags.out;
  if (!flags.seed.has_value()) return flags.source;
  return failing.scenario.name + "-" + std::to_string(*flags.seed) + scenarios::kFailureEnding;
}

int ShrinkAndWrite(const ShrinkFlags& flags, sim::FailureCase failing,
                   const Invocation& invocation) {
  const std::string bug = failing.bug;
  std::printf("%s: %s\n", failing.failure.oracle.c_str(), failing.failure.what.c_str());
  std::printf("before: %s\n", SizeOf(failing).c_str());
  sim::ShrinkResult result = ShrinkShowing(std::move(failing), flags.runs);
  std::printf("after:  %s (%llu runs%s)\n", SizeOf(result.smallest).c_str(),
              static_cast<unsigned long long>(result.runs),
              result.finished ? "" : "; not finished, see --runs");
  const std::string path = OutPath(flags, result.smallest);
  if (!WriteFailureFile(result.smallest, result.finished, path, invocation.program)) {
    return kBadUsage;
  }
  std::printf("replay: %s replay %s --story\n", ShellQuoted(invocation.program).c_str(),
              ShellQuoted(path).c_str());
  return kPassed;
}

int Execute(const ShrinkFlags& flags, const Invocation& invocation) {
  if (flags.seed.has_value()) {
    // Campaigns run in paxsim_planted, so a seed that they report must run in that binary too.
    if (!sim::PlantedBugsAreCompiledIn()) return HandOverToPlanted(invocation);
    if (const auto code = SwitchBugOn(flags.bug, "--bug", invocation)) return *code;
    absl::StatusOr<sim::FailureCase> failing = CaptureSeed(flags);
    if (!failing.ok()) return Refuse(failing.status());
    return ShrinkAndWrite(flags, *std::move(failing), invocation);
  }
  if (flags.source.ends_with(scenarios::kScheduleEnding)) {
    return Refuse(flags.source +
                  ": `explore` has already removed every move that the schedule does not need");
  }
  absl::StatusOr<sim::FailureCase> stored = scenarios::LoadFailure(flags.source);
  if (!stored.ok()) return Refuse(stored.status());
  if (const auto code = Prepare(*stored, flags.source, invocation)) return *code;
  const sim::RunReport report = sim::Rerun(*stored);
  if (!report.failure.has_value()) {
    return Refuse(flags.source + ": does not fail any more");
  }
  stored->failure = *report.failure;
  return ShrinkAndWrite(flags, *std::move(stored), invocation);
}

}  // namespace

void AddShrink(const CliCommand& app, const Invocation& invocation) {
  const auto flags = std::make_shared<ShrinkFlags>();
  const CliCommand shrink = app.Add(
      "shrink",
      "Make a failure smaller: remove everything that it does not need, and store the rest.");
  shrink
      .Text("SOURCE", &flags->source, "A stored failure; or, with --seed, a scenario file or name")
      .Required();
  const Argument seed = shrink.Number("--seed", &flags->seed, "The seed that fails");
  shrink.Text("--until", &flags->until, "As in `run`").Needs(seed);
  shrink.Text("--bug", &flags->bug, "Run with this planted bug (`paxsim bugs --list`)").Needs(seed);
  shrink.Text("--buggify", &flags->buggify, "As in `run`").Needs(seed);
  shrink.Text("--out", &flags->out,
              "Write the result to this file; default: SCENARIO-SEED.failure.textproto, or SOURCE");
  shrink.Number("--runs", &flags->runs, "Stop after this many runs");
  shrink.Runs([flags, invocation] { return Execute(*flags, invocation); });
}

}  // namespace paxosstore::paxsim
