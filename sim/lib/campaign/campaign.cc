#include <paxsim/campaign.h>
#include <paxsim/os.h>
#include <paxsim/runtime/command_line.h>
#include <sys/resource.h>

#include <algorithm>
#include <cstring>
#include <ctime>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "sim/lib/campaign/other_process.h"
#include "sim/lib/campaign/results_lines.h"
#include "sim/lib/campaign/rotation.h"

namespace paxsim {
namespace {

constexpr uint32_t kShardsMax = 1'000'000;

absl::StatusOr<uint32_t> Number(const Environment& get, const char* name) {
  const char* text = get(name);
  if (text == nullptr) return absl::InvalidArgumentError(std::string(name) + " is not set");
  uint32_t number = 0;
  if (absl::SimpleAtoi(text, &number)) return number;
  return absl::InvalidArgumentError(absl::StrFormat("%s=%s is not a number", name, text));
}

absl::StatusOr<CampaignShard> Checked(uint64_t index, uint64_t count, const std::string& source) {
  if (count >= 1 && count <= kShardsMax && index >= 1 && index <= count) {
    return CampaignShard{static_cast<uint32_t>(index), static_cast<uint32_t>(count), source};
  }
  return absl::InvalidArgumentError(absl::StrFormat("there is no shard %d of %d%s", index, count,
                                                    source.empty() ? "" : " (" + source + ")"));
}

absl::StatusOr<CampaignShard> FromGoogleTest(const Environment& get) {
  ASSIGN_OR_RETURN(const uint32_t index, Number(get, "GTEST_SHARD_INDEX"));
  ASSIGN_OR_RETURN(const uint32_t count, Number(get, "GTEST_TOTAL_SHARDS"));
  return Checked(uint64_t{index} + 1, count, "GTEST_SHARD_INDEX");
}

// A Slurm array may start at any index and have a step: 10-40:10 has four tasks.
absl::StatusOr<CampaignShard> FromSlurm(const Environment& get) {
  ASSIGN_OR_RETURN(const uint32_t id, Number(get, "SLURM_ARRAY_TASK_ID"));
  ASSIGN_OR_RETURN(const uint32_t first, Number(get, "SLURM_ARRAY_TASK_MIN"));
  ASSIGN_OR_RETURN(const uint32_t count, Number(get, "SLURM_ARRAY_TASK_COUNT"));
  uint32_t step = 1;
  if (get("SLURM_ARRAY_TASK_STEP") != nullptr) {
    ASSIGN_OR_RETURN(step, Number(get, "SLURM_ARRAY_TASK_STEP"));
  }
  if (id < first || step == 0 || (id - first) % step != 0) {
    return absl::InvalidArgumentError(absl::StrFormat(
        "SLURM_ARRAY_TASK_ID=%d is none of %d, %d, ...: give the array as FIRST-LAST or "
        "FIRST-LAST:STEP",
        id, first, uint64_t{first} + step));
  }
  return Checked(uint64_t{(id - first) / step} + 1, count, "SLURM_ARRAY_TASK_ID");
}

absl::StatusOr<CampaignShard> FromKubernetes(const Environment& get) {
  ASSIGN_OR_RETURN(const uint32_t index, Number(get, "JOB_COMPLETION_INDEX"));
  if (get("JOB_COMPLETIONS") == nullptr) {
    return absl::InvalidArgumentError(
        "JOB_COMPLETION_INDEX is set, but not JOB_COMPLETIONS: let the job's manifest set it to "
        "its number of completions, or give --shard");
  }
  ASSIGN_OR_RETURN(const uint32_t count, Number(get, "JOB_COMPLETIONS"));
  return Checked(uint64_t{index} + 1, count, "JOB_COMPLETION_INDEX");
}

}  // namespace

uint32_t ShardOf(uint64_t task, uint32_t count) {
  return static_cast<uint32_t>(RotatedPosition(task, count, "campaign shard")) + 1;
}

std::string CampaignShard::Folder() const {
  return absl::StrFormat("shard-%d-of-%d", index, count);
}

absl::StatusOr<CampaignShard> ParseShard(std::string_view text) {
  const size_t slash = text.find('/');
  uint32_t index = 0, count = 0;
  const bool numbers =
      slash != std::string_view::npos &&
      absl::SimpleAtoi(absl::string_view(text.data(), slash), &index) &&
      absl::SimpleAtoi(absl::string_view(text.data() + slash + 1, text.size() - slash - 1), &count);
  if (numbers) return Checked(index, count, "");
  return absl::InvalidArgumentError("\"" + std::string(text) +
                                    "\" is not of the form INDEX/COUNT, such as 1/8 ... 8/8");
}

absl::StatusOr<std::optional<CampaignShard>> ShardFromEnvironment(const Environment& get) {
  using From = absl::StatusOr<CampaignShard> (*)(const Environment&);
  constexpr std::pair<const char*, From> kSources[] = {{"GTEST_SHARD_INDEX", FromGoogleTest},
                                                       {"SLURM_ARRAY_TASK_ID", FromSlurm},
                                                       {"JOB_COMPLETION_INDEX", FromKubernetes}};
  for (const auto& [name, from] : kSources) {
    if (get(name) == nullptr) continue;
    ASSIGN_OR_RETURN(CampaignShard shard, from(get));
    return std::optional<CampaignShard>(std::move(shard));
  }
  return std::optional<CampaignShard>();
}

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
  const NamedCase& scenario = ScenarioOfSeed(plan, seed);
  const auto has_weight = [](const NamedCase& named) {
    return named.scenario->campaign_weight() > 0;
  };
  // A scenario without a weight, among others that have one, has no seed to spare for a canary.
  if (plan.canary_of &&
      (has_weight(scenario) || std::ranges::none_of(plan.scenarios, has_weight))) {
    if (std::optional<CanaryPlan> canary = plan.canary_of(seed)) return *std::move(canary);
  }
  return {"", scenario, plan.run_flags};
}

std::string ReplayOf(const CampaignPlan& plan, const CanaryPlan& assignment, uint64_t seed) {
  std::string command = ShellQuoted(plan.program) + " run " +
                        ShellQuoted(assignment.scenario.path) + " --seed " + std::to_string(seed);
  for (const std::string& flag : assignment.flags) command += " " + ShellQuoted(flag);
  return command;
}

void CheckDeterminism(const CampaignPlan& plan, const CanaryPlan& assignment,
                      const RunSettings& settings, const RunResult& first, RunRecord* run) {
  const SeedRun again{assignment.scenario, run->seed, assignment.flags, settings, first.trace_hash};
  const std::optional<std::string> difference = DifferenceInOtherProcess(again, plan.rerun_with);
  run->rerun = !difference.has_value();
  if (run->rerun) return;
  run->failure = Failure{"determinism", *difference, {first.ended_at, first.events}};
  run->replay = " --check-determinism";  // The suffix of the replay command.
  if (!plan.rerun_with.empty()) run->replay += " --rerun-with " + ShellQuoted(plan.rerun_with);
}

// Returns the first of `texts` that `failure` contains, as in Judge::ContinuePast, or "".
std::string MatchingText(const Failure& failure, const std::vector<std::string>& texts) {
  const std::string whole = failure.oracle + ": " + failure.what;
  for (const std::string& text : texts) {
    if (whole.find(text) != std::string::npos) return text;
  }
  return "";
}

}  // namespace

RunRecord RecordOf(const RunResult& result, uint64_t seed, const std::string& path) {
  RunRecord run;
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
  run.oracles = result.oracles;
  run.latencies = result.latencies;
  run.performance = result.performance;
  run.faults = result.faults;
  run.conditions = result.conditions;
  run.sometimes = result.sometimes;
  return run;
}

RunRecord RunOne(const CampaignPlan& plan, uint64_t seed) {
  const CanaryPlan assignment = AssignmentOf(plan, seed);
  const uint64_t before = CpuMicroseconds();
  RunSettings settings;
  if (assignment.bug.empty()) settings.continue_past = plan.continue_past;
  const RunResult result = assignment.scenario.scenario->Run(seed, settings);
  RunRecord run = RecordOf(result, seed, assignment.scenario.path);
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

RunRecord DeadRun(const CampaignPlan& plan, uint64_t seed, int signal) {
  const CanaryPlan assignment = AssignmentOf(plan, seed);
  RunRecord run;
  run.seed = seed;
  run.scenario = assignment.scenario.path;
  run.canary = assignment.bug;
  run.failure = Failure{kProcessDied, std::string("the process died: ") + ::strsignal(signal), {}};
  run.replay = ReplayOf(plan, assignment, seed);
  return run;
}

namespace {

using Time = std::chrono::steady_clock;

class Campaign {
 public:
  Campaign(const CampaignPlan& plan, const CampaignEvents& events) : plan_(plan), events_(events) {}

  bool Run();

 private:
  uint64_t SeedOf(uint64_t task) const { return plan_.first_seed + task; }
  std::chrono::milliseconds Elapsed() const {
    return plan_.elapsed +
           std::chrono::duration_cast<std::chrono::milliseconds>(Time::now() - began_);
  }
  std::optional<uint64_t> Next();
  void Collect(uint64_t task, const WorkerPool::Outcome& outcome);

  const CampaignPlan& plan_;
  const CampaignEvents& events_;
  const Time::time_point began_ = Time::now();
  uint64_t next_ = 0;
  uint64_t begun_ = 0, ended_ = 0;
};

std::optional<uint64_t> Campaign::Next() {
  if (events_.stop() || (plan_.budget.has_value() && Elapsed() >= *plan_.budget)) {
    return std::nullopt;
  }
  while (!plan_.seeds.has_value() || next_ < *plan_.seeds) {
    const uint64_t task = next_++;
    if (!plan_.shard.Holds(task)) continue;
    if (plan_.done.contains(SeedOf(task))) continue;
    ++begun_;
    return task;
  }
  return std::nullopt;
}

void Campaign::Collect(uint64_t task, const WorkerPool::Outcome& outcome) {
  ++ended_;
  absl::StatusOr<ResultsLine> line = absl::DataLossError("");
  if (outcome.result.has_value()) line = ParseLine(*outcome.result);
  RunRecord run;
  if (line.ok()) {
    run = std::get<RunRecord>(*std::move(line));
  } else {
    run = DeadRun(plan_, SeedOf(task), outcome.signal);
    if (outcome.hung) run.failure = Failure{kRunHung, "the run did not end (--run-limit)", {}};
  }
  run.ended_ms = static_cast<uint64_t>(Elapsed().count());
  events_.ended(run);
}

bool Campaign::Run() {
  WorkerPool pool(plan_.jobs,
                  [this](uint64_t task) { return RunLine(RunOne(plan_, SeedOf(task))); });
  pool.LimitTasksTo(plan_.run_limit);
  const bool ran = pool.Run(
      [this] { return Next(); },
      [this](uint64_t task, const WorkerPool::Outcome& outcome) { Collect(task, outcome); },
      [this] { events_.tick(); });
  // If a seed is still left to start, no worker was available to run it.
  return ran && ended_ == begun_ && !Next().has_value();
}

}  // namespace

const NamedCase& ScenarioOfSeed(const CampaignPlan& plan, uint64_t seed) {
  return plan.scenarios[TurnOfSeed(plan.scenarios, seed).scenario];
}

// Each scenario reruns one in `rerun_one_in` of its own seeds. The offset keeps the scenarios from
// all doing so in the same round, which a short campaign might not contain.
bool IsRerunSeed(const CampaignPlan& plan, uint64_t seed) {
  if (plan.rerun_one_in == 0) return false;
  const Turn turn = TurnOfSeed(plan.scenarios, seed);
  return (turn.ordinal + turn.scenario) % plan.rerun_one_in == 0;
}

uint64_t RunsOfShard(const CampaignPlan& plan) {
  uint64_t runs = 0;
  for (uint64_t task = 0; task < *plan.seeds; ++task) {
    runs += plan.shard.Holds(task) ? 1 : 0;
  }
  return runs;
}

bool RunCampaign(const CampaignPlan& plan, const CampaignEvents& events) {
  return Campaign(plan, events).Run();
}

}  // namespace paxsim
