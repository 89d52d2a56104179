// paxsim run: one seed of one scenario.
#include <cstdio>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "net/node/settings/units.h"
#include "reports/text_summary.h"
#include "scenarios/writer.h"
#include "sim/campaign/other_process.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/run.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/dump_output.h"
#include "tools/paxsim/failure_files.h"
#include "tools/paxsim/guest_flags.h"
#include "tools/paxsim/history_output.h"
#include "tools/paxsim/scenario_files.h"
#include "tools/paxsim/trace_output.h"

namespace paxosstore::paxsim {
namespace {

struct RunFlags {
  std::string scenario;
  uint64_t seed = 1;
  std::string until;
  bool verbose = false;
  bool check_determinism = false;
  std::string rerun_with;
  std::string trace_log;
  std::string bug;
  std::string buggify;
  std::vector<std::string> guests;
  HistoryFlags history;
  TraceOutput trace;
  DumpOutput dump;
};

std::string ReplayCommand(const Invocation& invocation, const std::string& path,
                          const RunFlags& flags) {
  std::string command = ShellQuoted(invocation.program) + " run " + ShellQuoted(path) + " --seed " +
                        std::to_string(flags.seed);
  if (!flags.until.empty()) command += " --until " + ShellQuoted(flags.until);
  if (!flags.bug.empty()) command += " --bug " + ShellQuoted(flags.bug);
  if (!flags.buggify.empty()) command += " --buggify " + ShellQuoted(flags.buggify);
  for (const std::string& guest : flags.guests) command += " --guest " + ShellQuoted(guest);
  return command;
}

// Runs the seed once more in another process; prints the first difference.
int CompareRuns(const RunFlags& flags, const NamedScenario& named, const sim::RunReport& first,
                std::optional<Instant> until) {
  SeedRun run{named.path, &named.scenario, flags.seed, {}, until, first.trace_hash};
  if (!flags.until.empty()) run.flags.insert(run.flags.end(), {"--until", flags.until});
  if (!flags.bug.empty()) run.flags.insert(run.flags.end(), {"--bug", flags.bug});
  if (!flags.buggify.empty()) run.flags.insert(run.flags.end(), {"--buggify", flags.buggify});
  for (const std::string& guest : flags.guests) {
    run.flags.insert(run.flags.end(), {"--guest", guest});
  }
  const auto difference = DifferenceInOtherProcess(run, flags.rerun_with);
  if (!difference.has_value()) {
    std::printf("deterministic: an equal trace in another process\n");
    return kPassed;
  }
  std::printf("NOT deterministic: %s\n", difference->c_str());
  return kFailureFound;
}

// Prints what the seed draws from a swarm scenario: cluster, workload, faults and knobs.
void PrintDraw(const sim::Scenario& drawn) {
  std::istringstream lines(scenarios::WriteScenario(drawn));
  std::printf("the seed draws\n");
  for (std::string line; std::getline(lines, line);) std::printf("  %s\n", line.c_str());
}

int Execute(RunFlags& flags, const Invocation& invocation) {
  if (const auto code = SwitchBugOn(flags.bug, "--bug", invocation)) return *code;
  absl::StatusOr<NamedScenario> named = ReadScenario(flags.scenario);
  if (!named.ok()) return Refuse(named.status());
  if (!SetBuggify(flags.buggify, &named->scenario)) return kBadUsage;
  const sim::Scenario drawn = sim::DrawSwarm(named->scenario, flags.seed);
  const bool buggify = drawn.buggify.value_or(sim::Ratio{}).numerator > 0;
  if (buggify && !sim::PlantedBugsAreCompiledIn()) return HandOverToPlanted(invocation);
  sim::RunOptions options;
  options.record = !flags.trace_log.empty();
  options.history = !flags.history.path.empty();
  if (!flags.until.empty()) {
    const absl::StatusOr<Duration> until = settings::ParseDuration(flags.until);
    if (!until.ok()) return Refuse("--until: " + std::string(until.status().message()));
    options.until = Instant{} + *until;
  }
  if (flags.verbose) {
    options.trace = [](const std::string& line) { std::printf("%s\n", line.c_str()); };
  }
  sim::Guests guests;
  if (const absl::Status set = SetGuests(flags.guests, &guests); !set.ok()) return Refuse(set);
  options.guests = guests.empty() ? nullptr : &guests;
  if (!flags.trace.Prepare(&options)) return kBadUsage;
  if (!flags.dump.Prepare(drawn.world.nodes, &options)) return kBadUsage;
  if (named->scenario.swarm) PrintDraw(drawn);
  for (const std::string& part : guests.Unjudged()) std::printf("not judged  %s\n", part.c_str());
  const sim::RunReport report = sim::RunScenario(named->scenario, flags.seed, options);
  const std::string replay = ReplayCommand(invocation, named->path, flags);
  std::printf("%s", reports::RunSummary(report, replay).c_str());
  flags.dump.Print();
  if (options.record && !WriteText(flags.trace_log, report.trace_log))
    return Refuse("--trace-log: cannot write " + flags.trace_log);
  if (options.history && !WriteHistoryTo(flags.history, *report.history)) return kBadUsage;
  if (!flags.trace.Write(replay)) return kBadUsage;
  if (report.failure.has_value()) return kFailureFound;
  return flags.check_determinism ? CompareRuns(flags, *named, report, options.until) : kPassed;
}

}  // namespace

void AddRun(const CliCommand& app, const Invocation& invocation) {
  const auto flags = std::make_shared<RunFlags>();
  const CliCommand run = app.Add("run", "Run one seed of one scenario and print what happened.");
  run.Text("SCENARIO", &flags->scenario,
           "A scenario file, or the name of a built-in scenario (steady, everything ...)")
      .Required();
  run.Number("--seed", &flags->seed, "The seed decides everything that is random");
  run.Text("--until", &flags->until, "Stop at this virtual time, such as 2.5s");
  run.Flag("--verbose", &flags->verbose, "Print every message, fault and answer");
  const Argument twice = run.Flag("--check-determinism", &flags->check_determinism,
                                  "Run again in another process and report the first difference");
  run.Text("--rerun-with", &flags->rerun_with,
           "Use this binary for the second run: the paxsim of another build")
      .ExistingFile()
      .Needs(twice);
  run.Text("--trace-log", &flags->trace_log,
           "Write what --check-determinism compares to this file: everything that decides the run, "
           "in order");
  AddHistoryFlags(run, &flags->history);
  flags->trace.AddTo(run);
  flags->dump.AddTo(run);
  run.Text("--buggify", &flags->buggify,
           "Chance that each rare but legal choice is enabled, such as 25%");
  AddGuestFlags(run, &flags->guests);
  run.Text("--bug", &flags->bug, "Run with this planted bug (`paxsim bugs --list`)");
  run.Runs([flags, invocation] { return Execute(*flags, invocation); });
}

}  // namespace paxosstore::paxsim
