// Runs many seeds of many scenarios in several processes. Task k runs seed first_seed + k of the
// scenario that rotation.h assigns to this seed. So its result does not depend on the number of
// processes or on earlier tasks.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_CAMPAIGN_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_CAMPAIGN_H_

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "sim/lib/campaign/campaign_shard.h"
#include "sim/lib/campaign/run_record.h"
#include "sim/lib/run/subject.h"

namespace paxosstore::paxsim {

using sim::kProcessDied;
using sim::kRunHung;

// Returns true if the failed run came to an end, that is, its process neither died nor hung.
inline bool HasEnded(const sim::Failure& failure) {
  return failure.oracle != kProcessDied && failure.oracle != kRunHung;
}

// A canary is a run with a deliberate bug, which the oracles must find. It shows that the campaign
// is able to find failures, and it never counts as a failure of the program.
struct CanaryPlan {
  std::string bug;  // a name from Catalogue::canaries
  sim::NamedCase scenario;
  std::vector<std::string> flags;  // the flags of `run` that activate the bug
};

struct CampaignPlan {
  std::string program = "paxsim";  // The program name used in replay commands.
  std::vector<sim::NamedCase> scenarios;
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
  std::function<void(const sim::RunRecord&)> ended;
  std::function<void()> tick;
  // Called before each run. If it returns true, no more runs are started.
  std::function<bool()> stop;
};

// Returns the scenario that the campaign assigns to `seed`. A canary seed, which runs with a
// deliberate bug, uses another scenario instead.
const sim::NamedCase& ScenarioOfSeed(const CampaignPlan& plan, uint64_t seed);

// Returns whether `seed` runs a second time, in another process, to check determinism.
bool IsRerunSeed(const CampaignPlan& plan, uint64_t seed);

// Returns how many of the campaign's runs belong to `plan.shard`, the part that this process runs.
// REQUIRES: `plan.seeds` is set.
uint64_t RunsOfShard(const CampaignPlan& plan);

// Runs the seeds of `plan` in worker processes, and reports each result to `events`. Returns false
// if the campaign ended early because worker processes could not be started.
[[nodiscard]] bool RunCampaign(const CampaignPlan& plan, const CampaignEvents& events);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_CAMPAIGN_H_
