// Runs many seeds of many scenarios in several processes. Task k runs seed first_seed + k of the
// scenario that rotation.h assigns to this seed. So its result does not depend on the number of
// processes or on earlier tasks.
#ifndef PAXOSSTORE_SIM_CAMPAIGN_CAMPAIGN_H_
#define PAXOSSTORE_SIM_CAMPAIGN_CAMPAIGN_H_

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "core/base/planted_bug.h"
#include "sim/campaign/campaign_shard.h"
#include "sim/campaign/canary.h"
#include "sim/campaign/named_scenario.h"
#include "sim/campaign/run_record.h"
#include "sim/store/replica/native_replica.h"
#include "sim/store/run/run_report.h"

namespace paxosstore::paxsim {

// The oracle names reported for a run whose process died and for one that exceeded its time limit.
inline constexpr char kProcessDied[] = "crash", kRunHung[] = "hang";
// Returns true if the failed run came to an end, that is, its process neither died nor hung.
inline bool HasEnded(const sim::Failure& failure) {
  return failure.oracle != kProcessDied && failure.oracle != kRunHung;
}

struct CampaignPlan {
  std::string program = "paxsim";  // The program name used in replay commands.
  std::vector<NamedScenario> scenarios;
  uint64_t first_seed = 1;
  // The number of runs, summed over all processes that share the campaign; nullopt means no limit.
  std::optional<uint64_t> seeds = 1000;
  // The campaign's wall-clock time budget, after which no new run starts; nullopt means no limit.
  std::optional<std::chrono::milliseconds> budget;
  // The wall-clock time after which a run is killed and reported as hung.
  std::chrono::milliseconds run_limit = std::chrono::minutes(20);
  CampaignShard shard;
  uint32_t jobs = 1;
  PlantedBug bug = PlantedBug::kNone;
  Canaries canaries;
  // To check determinism, one in this many seeds of each scenario runs a second time, in another
  // process (other_process.h). Both runs must be equal. 0 disables reruns.
  uint64_t rerun_one_in = 0;
  // The binary that repeats a run for the determinism check. If empty, paxsim or paxsim_planted
  // from the directory of this binary is used.
  std::string rerun_with;
  // Starts the guests: simulated nodes that run in separate processes, possibly from another build.
  // Each worker process calls this function once. It is empty if there are no guests.
  std::function<std::unique_ptr<sim::ReplicaMaker>()> start_guests;
  std::vector<std::string> run_flags;  // the flags of `paxsim run` besides path and seed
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
const NamedScenario& ScenarioOfSeed(const CampaignPlan& plan, uint64_t seed);

// Returns whether `seed` runs a second time, in another process, to check determinism.
bool IsRerunSeed(const CampaignPlan& plan, uint64_t seed);

// Returns how many of the campaign's runs belong to `plan.shard`, the part that this process runs.
// REQUIRES: `plan.seeds` is set.
uint64_t RunsOfShard(const CampaignPlan& plan);

// Runs the seeds of `plan` in worker processes, and reports each result to `events`. Returns false
// if the campaign ended early because worker processes could not be started.
[[nodiscard]] bool RunCampaign(const CampaignPlan& plan, const CampaignEvents& events);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_CAMPAIGN_CAMPAIGN_H_
