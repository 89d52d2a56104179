#include "sim/lib/campaign/one_run.h"

#include <sys/resource.h>

#include <cstring>
#include <ctime>
#include <optional>
#include <string>
#include <vector>

#include "core/base/shell_quoted.h"
#include "sim/lib/campaign/other_process.h"

namespace paxosstore::paxsim {
namespace {

// Returns the CPU time of this process and of its ended children, because a case may fork its runs.
uint64_t CpuMicroseconds() {
  timespec now{};
  ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
  rusage children{};
  ::getrusage(RUSAGE_CHILDREN, &children);
  const int64_t seconds = now.tv_sec + children.ru_utime.tv_sec + children.ru_stime.tv_sec;
  return static_cast<uint64_t>(seconds * 1'000'000 + now.tv_nsec / 1000 +
                               children.ru_utime.tv_usec + children.ru_stime.tv_usec);
}

// Returns what `seed` runs. CanaryPlan::bug is empty for an ordinary seed.
CanaryPlan AssignmentOf(const CampaignPlan& plan, uint64_t seed) {
  std::optional<CanaryPlan> canary = plan.canary_of ? plan.canary_of(seed) : std::nullopt;
  if (canary.has_value()) return *std::move(canary);
  return {"", ScenarioOfSeed(plan, seed), plan.run_flags};
}

std::string ReplayOf(const CampaignPlan& plan, const CanaryPlan& assignment, uint64_t seed) {
  std::string command = ShellQuoted(plan.program) + " run " +
                        ShellQuoted(assignment.scenario.path) + " --seed " + std::to_string(seed);
  for (const std::string& flag : assignment.flags) command += " " + ShellQuoted(flag);
  return command;
}

void CheckDeterminism(const CampaignPlan& plan, const CanaryPlan& assignment,
                      const sim::RunSettings& settings, const sim::RunResult& first,
                      sim::RunRecord* run) {
  const SeedRun again{assignment.scenario, run->seed, assignment.flags, settings, first.trace_hash};
  const std::optional<std::string> difference = DifferenceInOtherProcess(again, plan.rerun_with);
  run->rerun = !difference.has_value();
  if (run->rerun) return;
  run->failure = sim::Failure{"determinism", *difference, {first.ended_at, first.events}};
  run->replay = " --check-determinism";  // The suffix of the replay command.
  if (!plan.rerun_with.empty()) run->replay += " --rerun-with " + ShellQuoted(plan.rerun_with);
}

// Returns the first of `texts` that `failure` contains, as in Judge::ContinuePast, or "".
std::string MatchingText(const sim::Failure& failure, const std::vector<std::string>& texts) {
  const std::string whole = failure.oracle + ": " + failure.what;
  for (const std::string& text : texts) {
    if (whole.find(text) != std::string::npos) return text;
  }
  return "";
}

}  // namespace

sim::RunRecord RecordOf(const sim::RunResult& result, uint64_t seed, const std::string& path) {
  sim::RunRecord run;
  run.seed = seed;
  run.scenario = path;
  run.failure = result.failure;
  if (result.allowed_failure.has_value()) run.allowed_failure = result.allowed_failure->oracle;
  run.trace_hash = result.trace_hash;
  run.events = result.events;
  run.virtual_time = result.ended_at - Instant{};
  run.answered = result.answered;
  run.unknown = result.unknown;
  run.not_done = result.not_done;
  run.counters = result.counters;
  run.latencies = result.latencies;
  run.performance = result.performance;
  run.faults = result.faults;
  run.conditions = result.conditions;
  run.sometimes = result.sometimes;
  return run;
}

sim::RunRecord RunOne(const CampaignPlan& plan, uint64_t seed) {
  const CanaryPlan assignment = AssignmentOf(plan, seed);
  const uint64_t before = CpuMicroseconds();
  sim::RunSettings settings;
  if (assignment.bug.empty()) settings.continue_past = plan.continue_past;
  const sim::RunResult result = assignment.scenario.scenario->Run(seed, settings);
  sim::RunRecord run = RecordOf(result, seed, assignment.scenario.path);
  run.canary = assignment.bug;
  run.cpu_us = CpuMicroseconds() - before;
  if (result.allowed_failure.has_value()) {
    run.known_failure = MatchingText(*result.allowed_failure, settings.continue_past);
    if (!run.known_failure.empty()) run.allowed_failure.clear();
  }
  if (IsRerunSeed(plan, seed) && !run.failure.has_value() && run.canary.empty()) {
    CheckDeterminism(plan, assignment, settings, result, &run);
  }
  if (run.failure.has_value()) run.replay.insert(0, ReplayOf(plan, assignment, seed));
  return run;
}

sim::RunRecord DeadRun(const CampaignPlan& plan, uint64_t seed, int signal) {
  const CanaryPlan assignment = AssignmentOf(plan, seed);
  sim::RunRecord run;
  run.seed = seed;
  run.scenario = assignment.scenario.path;
  run.canary = assignment.bug;
  run.failure =
      sim::Failure{kProcessDied, std::string("the process died: ") + ::strsignal(signal), {}};
  run.replay = ReplayOf(plan, assignment, seed);
  return run;
}

}  // namespace paxosstore::paxsim
