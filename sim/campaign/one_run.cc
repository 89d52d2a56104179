#include "sim/campaign/one_run.h"

#include <cstring>
#include <ctime>
#include <optional>
#include <string>
#include <vector>

#include "core/base/shell_quoted.h"
#include "sim/campaign/exit_codes.h"
#include "sim/campaign/other_process.h"
#include "sim/os/program.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/run.h"

namespace paxosstore::paxsim {
namespace {

uint64_t CpuMicroseconds() {
  timespec now{};
  ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
  return static_cast<uint64_t>(now.tv_sec) * 1'000'000 + static_cast<uint64_t>(now.tv_nsec) / 1000;
}

// The scenario and the bug that a seed runs, and the flags with which a user would run them.
struct Assignment {
  const NamedScenario* scenario;
  PlantedBug bug;
  std::string canary;  // The name of the canary's bug, or empty.
  std::vector<std::string> flags;
};

Assignment AssignmentOf(const CampaignPlan& plan, uint64_t seed) {
  const Canaries::Canary canary = plan.canaries.Of(seed);
  if (canary.bug == nullptr) return {&ScenarioOfSeed(plan, seed), plan.bug, "", plan.run_flags};
  const std::string name(canary.bug->name);
  return {canary.scenario, canary.bug->bug, name, {"--bug", name}};
}

std::string ReplayOf(const CampaignPlan& plan, const Assignment& assignment, uint64_t seed) {
  std::string command = ShellQuoted(plan.program) + " run " +
                        ShellQuoted(assignment.scenario->path) + " --seed " + std::to_string(seed);
  for (const std::string& flag : assignment.flags) command += " " + ShellQuoted(flag);
  return command;
}

void Rerun(const CampaignPlan& plan, const Assignment& assignment, const sim::RunReport& first,
           sim::RunRecord* run) {
  SeedRun again;
  again.path = assignment.scenario->path;
  again.scenario = &assignment.scenario->scenario;
  again.seed = first.seed;
  again.flags = assignment.flags;
  again.trace_hash = first.trace_hash;
  const std::optional<std::string> difference = DifferenceInOtherProcess(again, plan.rerun_with);
  run->rerun = !difference.has_value();
  if (run->rerun) return;
  run->failure = sim::Failure{"determinism", *difference, {first.ended_at, first.events}};
  run->replay = " --check-determinism";  // The suffix of the replay command.
  if (!plan.rerun_with.empty()) run->replay += " --rerun-with " + ShellQuoted(plan.rerun_with);
}

// Runs a canary in paxsim_planted, because this binary has no planted bugs. The exit code shows
// whether the bug was found.
sim::RunRecord RunCanaryBeside(const Assignment& assignment, uint64_t seed) {
  sim::RunRecord run;
  run.seed = seed;
  run.scenario = assignment.scenario->path;
  run.canary = assignment.canary;
  std::vector<std::string> arguments = {"run", run.scenario, "--seed", std::to_string(seed)};
  arguments.insert(arguments.end(), assignment.flags.begin(), assignment.flags.end());
  const absl::StatusOr<ProcessOutcome> outcome =
      RunProgram(ProgramBeside("paxsim_planted"), arguments);
  if (outcome.ok() && outcome->exit_code == kFailureFound) {
    run.failure = sim::Failure{"found by the other build", outcome->output, {}};
  } else if (!outcome.ok() && !absl::IsNotFound(outcome.status())) {
    run.failure = sim::Failure{kProcessDied, std::string(outcome.status().message()), {}};
  }
  return run;
}

}  // namespace

sim::RunRecord RecordOf(const sim::RunReport& report, const std::string& path) {
  sim::RunRecord run;
  run.seed = report.seed;
  run.scenario = path;
  run.failure = report.failure;
  if (report.allowed_failure.has_value()) run.allowed_failure = report.allowed_failure->oracle;
  run.trace_hash = report.trace_hash;
  run.events = report.events;
  run.virtual_time = report.ended_at - Instant{};
  run.answered = report.clients.ok;
  run.unknown = report.clients.unknown;
  run.not_done = report.clients.not_done;
  run.entries = report.entries_chosen;
  run.probed_images = report.probed_images;
  run.latencies = report.latencies;
  run.faults = report.faults;
  run.conditions = report.conditions;
  run.sometimes = report.sometimes;
  return run;
}

sim::RunRecord RunOne(const CampaignPlan& plan, uint64_t seed, sim::ReplicaMaker* guests) {
  const Assignment assignment = AssignmentOf(plan, seed);
  const uint64_t before = CpuMicroseconds();
  sim::RunRecord run;
  if (!assignment.canary.empty() && !sim::PlantedBugsAreCompiledIn()) {
    run = RunCanaryBeside(assignment, seed);
  } else {
    sim::ActivatePlantedBug(assignment.bug);
    sim::RunOptions options;
    if (assignment.canary.empty()) options.guests = guests;
    const sim::RunReport report = sim::RunScenario(assignment.scenario->scenario, seed, options);
    run = RecordOf(report, assignment.scenario->path);
    run.canary = assignment.canary;
    run.cpu_us = CpuMicroseconds() - before;
    if (IsRerunSeed(plan, seed) && !run.failure.has_value() && run.canary.empty()) {
      Rerun(plan, assignment, report, &run);
    }
  }
  if (run.failure.has_value()) run.replay.insert(0, ReplayOf(plan, assignment, seed));
  return run;
}

sim::RunRecord DeadRun(const CampaignPlan& plan, uint64_t seed, int signal) {
  const Assignment assignment = AssignmentOf(plan, seed);
  sim::RunRecord run;
  run.seed = seed;
  run.scenario = assignment.scenario->path;
  run.canary = assignment.canary;
  run.failure =
      sim::Failure{kProcessDied, std::string("the process died: ") + ::strsignal(signal), {}};
  run.replay = ReplayOf(plan, assignment, seed);
  return run;
}

}  // namespace paxosstore::paxsim
