#include "sim/store/run/bugs/hit_rates.h"

#include <paxsim/os.h>

#include <cstdio>
#include <string>

#include "absl/strings/str_format.h"
#include "sim/store/run/bugs/trial.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/subject/store_case.h"

namespace paxosstore::sim {
namespace {

constexpr std::chrono::seconds kCanaryCpuLimit{5};

uint64_t CountHits(const CampaignPlan& swarm, PlantedBug bug) {
  uint64_t hits = 0, misses = 0;
  // The seeds differ from those of the search, whose luck would otherwise inflate the rate.
  for (uint64_t seed = kMeasuredSeeds + 1; hits + misses < kHitRateRuns; ++seed) {
    const TrialResult result = RunTrial(swarm, {seed, {bug}, kCanaryCpuLimit});
    if (result.oracle == kProcessDied || result.oracle == kRunHung) return 0;
    ++(result.failed() ? hits : misses);
    if (misses > hits + 2) return 0;  // Most bugs are rejected here after three runs.
  }
  return hits >= misses ? hits : 0;
}

}  // namespace

absl::Status MeasureHitRates(const NamedScenario& scenario, const std::vector<PlantedBug>& bugs,
                             uint32_t jobs, BugTable* table) {
  CampaignPlan swarm;
  swarm.scenarios = {sim::CaseOf(scenario)};
  WorkerPool pool(jobs, [&](uint64_t i) { return std::to_string(CountHits(swarm, bugs[i])); });
  uint64_t started = 0, measured = 0;
  const auto ended = [&](uint64_t i, const WorkerPool::Outcome& outcome) {
    if (!outcome.result.has_value()) return;
    ++measured;
    const std::string name(sim::InfoOf(bugs[i]).name);
    const uint64_t hits = table->at(name).hits = std::stoull(*outcome.result);
    if (hits > 0) absl::PrintF("canary  %-32s %d of %d runs\n", name, hits, kHitRateRuns);
    std::fflush(stdout);
  };
  const bool ran =
      pool.Run([&] { return started < bugs.size() ? std::optional(started++) : std::nullopt; },
               ended, [] {});
  if (ran && measured == bugs.size()) return absl::OkStatus();
  return absl::UnavailableError("a worker process died or could not be started");
}

}  // namespace paxosstore::sim
