// Measures which planted bugs the stock campaign (`paxsim campaign` with all built-in scenarios)
// finds, and updates the bug table.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_MEASUREMENT_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_MEASUREMENT_H_

#include <paxsim/campaign.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "core/base/planted_bug.h"
#include "sim/store/library.h"
#include "sim/store/run/bugs/seed_search.h"
#include "sim/store/run/bugs/table.h"
#include "sim/store/run/scenario.h"

namespace paxosstore::sim {

struct BugSearchOptions {
  uint64_t first_seed = 1;
  uint64_t last_seed = kMeasuredSeeds;
  // The time limit of the search, after which no further seed is started; nullopt means no limit.
  std::optional<std::chrono::milliseconds> time;
  std::string scenario;  // If not empty, the search skips the seeds of all other scenarios.
  // If true, each bug is tried alone, instead of in groups, on every seed that executes its code.
  bool alone = false;
  // The CPU time after which a run counts as hung (see SeedSearch::Options::run_limit).
  std::chrono::milliseconds run_limit = std::chrono::seconds(10);
};

// Searches for seeds that find planted bugs and records them in a BugTable. Prints the bugs found,
// the failing seeds and the progress. REQUIRES: sim::PlantedBugsAreCompiledIn().
class BugMeasurement {
 public:
  // A callback that persists the bug table. It is called every few seconds, and at the end of
  // TryKeptSeeds and of Search.
  using Save = std::function<absl::Status()>;

  // Prepares the measurement of `bugs`, which must not be empty; only their rows in `*table`
  // change. `stock` is the plan of the stock campaign, without its self-test runs (canaries).
  // `stock` and `table` must outlive this object.
  BugMeasurement(const CampaignPlan& stock, const BugSearchOptions& options,
                 const std::vector<PlantedBug>& bugs, BugTable* table, Save save);
  ~BugMeasurement();
  BugMeasurement(const BugMeasurement&) = delete;
  BugMeasurement& operator=(const BugMeasurement&) = delete;

  // Runs each bug on the seeds that have found it before, and marks it as missed if none fails.
  absl::Status TryKeptSeeds();
  // Runs the seeds from first_seed to last_seed to find the bugs that are not found yet. Stops
  // early when all are found or the time limit is reached.
  absl::Status Search();

  // Returns the number of seeds whose run failed although no planted bug was active.
  uint64_t clean_failures() const { return clean_failures_.size(); }

 private:
  SeedSearch SearchOf(uint64_t seed, const SeedSearch::Bugs& bugs) const;
  // Calls `search` in worker processes for each seed, until `stop` returns true.
  absl::Status ForSeeds(const std::vector<uint64_t>& seeds,
                        const std::function<SeedFindings(uint64_t)>& search,
                        const std::function<bool()>& stop);
  void Record(uint64_t seed, const SeedFindings& findings);
  absl::Status Checkpoint();
  BugRow& RowOf(PlantedBug bug) const;
  SeedSearch::Bugs Unfound() const;

  const CampaignPlan& stock_;
  const BugSearchOptions options_;
  BugTable* const table_;
  const Save save_;
  // The search state of each bug, in memory that is shared with the worker processes.
  const std::span<SoughtBug> bugs_;
  std::vector<uint64_t> clean_failures_;
  bool searching_ = false;
  // The number of seeds finished so far. Search resets it to 0 when it begins.
  uint64_t seeds_done_ = 0;
  uint64_t runs_ = 0;
};

// Selects the canaries, with which a campaign tests itself: the planted bugs that at least half of
// the runs of a randomized (swarm) scenario find.

// Measures how many runs of `scenario` find each of `bugs`, using `jobs` processes, and stores the
// count in BugRow::hits. The count is 0 for a bug that fewer than half of the runs find, or that
// crashes or hangs a run. REQUIRES: sim::PlantedBugsAreCompiledIn().
absl::Status MeasureHitRates(const NamedScenario& scenario, const std::vector<PlantedBug>& bugs,
                             uint32_t jobs, BugTable* table);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_MEASUREMENT_H_
