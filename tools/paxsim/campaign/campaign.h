// Runs many seeds of many scenarios in several processes. Task k runs seed first_seed + k of the
// scenario that rotation.h assigns to this seed. So its result does not depend on the number of
// processes or on earlier tasks.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_CAMPAIGN_H_
#define PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_CAMPAIGN_H_

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "core/base/planted_bug.h"
#include "reports/campaign/run_record.h"
#include "sim/run/run_report.h"
#include "tools/paxsim/campaign/canary.h"
#include "tools/paxsim/campaign/named_scenario.h"
#include "tools/paxsim/campaign/shard.h"

namespace paxosstore::paxsim {

// The oracles of a run whose process died, and of one that went on for too long.
inline constexpr char kProcessDied[] = "crash", kRunHung[] = "hang";
inline bool HasEnded(const sim::Failure& failure) {
  return failure.oracle != kProcessDied && failure.oracle != kRunHung;
}

struct CampaignPlan {
  std::string program = "paxsim";  // for the commands that repeat a run
  std::vector<NamedScenario> scenarios;
  uint64_t first_seed = 1;
  // The number of runs over all shards; nothing: no limit.
  std::optional<uint64_t> seeds = 1000;
  // No new run starts after this time; nothing: no limit.
  std::optional<std::chrono::milliseconds> budget;
  std::chrono::milliseconds run_limit = std::chrono::minutes(20);  // then a run has hung
  Shard shard;
  uint32_t jobs = 1;
  PlantedBug bug = PlantedBug::kNone;
  Canaries canaries;
  // Of each scenario, one in so many seeds runs twice, the second time in another process
  // (other_process.h). Both runs must be equal. 0: none.
  uint64_t rerun_one_in = 0;
  std::string rerun_with;  // the program of the second run; empty: the one beside this program
  std::vector<std::string> guests;     // the --guest flags
  std::vector<std::string> run_flags;  // the flags of `paxsim run` besides path and seed
  // The seeds that an earlier process has already run, and the time that it took.
  absl::flat_hash_set<uint64_t> done;
  std::chrono::milliseconds elapsed{0};
};

// Gets each run when it ends, in any order, and regular ticks.
struct CampaignEvents {
  std::function<void(const reports::RunRecord&)> ended;
  std::function<void()> tick;
  // Called before each run; true: start no more.
  std::function<bool()> stop;
};

// The scenario of a seed, unless it is a canary.
const NamedScenario& ScenarioOfSeed(const CampaignPlan& plan, uint64_t seed);

// Whether the seed runs a second time, in another process.
bool IsRerunSeed(const CampaignPlan& plan, uint64_t seed);

// How many runs of the plan this shard has to do. REQUIRES: the number of seeds is limited.
uint64_t RunsOfShard(const CampaignPlan& plan);

// False: ended early, because processes could not be started.
[[nodiscard]] bool RunCampaign(const CampaignPlan& plan, const CampaignEvents& events);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_CAMPAIGN_CAMPAIGN_H_
