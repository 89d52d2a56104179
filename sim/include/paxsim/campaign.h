// Runs many seeds of many scenarios in several processes. Task k runs seed first_seed + k of the
// scenario that rotation.h assigns to this seed. So its result does not depend on the number of
// processes or on earlier tasks.
#ifndef PAXSIM_CAMPAIGN_H_
#define PAXSIM_CAMPAIGN_H_

#include <paxsim/case.h>
#include <paxsim/run_record.h>
#include <paxsim/run_result.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "absl/status/statusor.h"

namespace paxsim {

// A shard is the part of a campaign that one process runs. Several shards share the work, on one or
// more machines, without communication. Together they produce the same results as one process.

// Returns which of the `count` shards (parts) of a campaign, from 1, executes the run with the
// index `task`. Of every `count` runs each shard gets one, in a pseudo-random order, so that all
// shards get the same mix of scenarios.
uint32_t ShardOf(uint64_t task, uint32_t count);

struct CampaignShard {
  uint32_t index = 1;  // which part of the campaign this is, from 1 to `count`
  uint32_t count = 1;
  // The environment variable from which the shard was read; empty if it came from the command line.
  std::string source = {};

  // Returns true if this shard executes the run with the index `task`.
  bool Holds(uint64_t task) const { return ShardOf(task, count) == index; }
  // Returns the name of this shard's directory, such as "shard-3-of-8".
  std::string Folder() const;
};

// Parses INDEX/COUNT, such as "3/8" for the third of eight parts of a campaign.
absl::StatusOr<CampaignShard> ParseShard(std::string_view text);

// A function that looks up an environment variable, like getenv.
using Environment = std::function<const char*(const char* name)>;
// Reads which part of the campaign to run from a scheduler's environment: GoogleTest
// (GTEST_SHARD_INDEX, GTEST_TOTAL_SHARDS), a Slurm array (SLURM_ARRAY_TASK_ID, with _MIN, _COUNT
// and _STEP), an indexed Kubernetes job (JOB_COMPLETION_INDEX, and JOB_COMPLETIONS, which its
// manifest has to set). Returns nullopt if none is set. Returns an error if one is set
// incompletely, because then every task would run the same seeds.
absl::StatusOr<std::optional<CampaignShard>> ShardFromEnvironment(const Environment& get);

// Returns true if the failed run came to an end, that is, its process neither died nor hung.
inline bool HasEnded(const Failure& failure) {
  return failure.oracle != kProcessDied && failure.oracle != kRunHung;
}

// A canary is a run with a deliberate bug, which the oracles must find. It shows that the campaign
// is able to find failures, and it never counts as a failure of the program.
struct CanaryPlan {
  std::string bug;  // a name from Catalogue::canaries
  NamedCase scenario;
  std::vector<std::string> flags;  // the flags of `run` that activate the bug
};

struct CampaignPlan {
  std::string program = "paxsim";  // The program name used in replay commands.
  std::vector<NamedCase> scenarios;
  uint64_t first_seed = 1;
  // The number of runs, summed over all processes that share the campaign; nullopt means no limit.
  std::optional<uint64_t> seeds = 1000;
  // The campaign's wall-clock time budget, after which no new run starts; nullopt means no limit.
  std::optional<std::chrono::milliseconds> budget;
  // The wall-clock time after which a run is killed and reported as hung.
  std::chrono::milliseconds run_limit = std::chrono::minutes(20);
  CampaignShard shard;
  uint32_t jobs = 1;
  // Returns what `seed` runs if it is a canary, and otherwise nullopt. The function may be empty.
  std::function<std::optional<CanaryPlan>(uint64_t seed)> canary_of;
  // To check determinism, one in this many seeds of each scenario runs a second time, in another
  // process (other_process.h). Both runs must be equal. 0 disables reruns.
  uint64_t rerun_one_in = 0;
  // The binary that repeats a run for the determinism check; empty: the running one.
  std::string rerun_with;
  // A run continues past each violation that contains one of these texts (--continue-past).
  std::vector<std::string> continue_past;
  // The flags with which `run` repeats a seed, besides path and seed. They include --continue-past.
  std::vector<std::string> run_flags;
  // When a campaign is resumed, the seeds that have already run and are skipped. `elapsed` is the
  // time that they took.
  absl::flat_hash_set<uint64_t> done;
  std::chrono::milliseconds elapsed{0};
};

// The callbacks of a campaign. `ended` receives each finished run, in any order, and `tick` is
// called regularly.
struct CampaignEvents {
  std::function<void(const RunRecord&)> ended;
  std::function<void()> tick;
  // Called before each run. If it returns true, no more runs are started.
  std::function<bool()> stop;
};

// Returns the scenario that the campaign assigns to `seed`. A canary seed, which runs with a
// deliberate bug, uses another scenario instead.
const NamedCase& ScenarioOfSeed(const CampaignPlan& plan, uint64_t seed);

// Returns whether `seed` runs a second time, in another process, to check determinism.
bool IsRerunSeed(const CampaignPlan& plan, uint64_t seed);

// Returns how many of the campaign's runs belong to `plan.shard`, the part that this process runs.
// REQUIRES: `plan.seeds` is set.
uint64_t RunsOfShard(const CampaignPlan& plan);

// Runs the seeds of `plan` in worker processes, and reports each result to `events`. Returns false
// if the campaign ended early because worker processes could not be started.
[[nodiscard]] bool RunCampaign(const CampaignPlan& plan, const CampaignEvents& events);

// One run of a campaign, in a worker process.

// Runs one seed of the campaign and returns its record. A canary seed runs with its deliberate bug,
// and a seed chosen for the determinism check runs again in another process.
RunRecord RunOne(const CampaignPlan& plan, uint64_t seed);

// Returns the record that a campaign report keeps for a run of the scenario at `path`.
RunRecord RecordOf(const RunResult& result, uint64_t seed, const std::string& path);

// Returns the record for a run whose process was killed by `signal`.
RunRecord DeadRun(const CampaignPlan& plan, uint64_t seed, int signal);

}  // namespace paxsim

#endif  // PAXSIM_CAMPAIGN_H_
