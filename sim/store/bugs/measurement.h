// Measures which planted bugs the stock campaign finds, and updates their table.
#ifndef PAXOSSTORE_SIM_STORE_BUGS_MEASUREMENT_H_
#define PAXOSSTORE_SIM_STORE_BUGS_MEASUREMENT_H_

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "sim/campaign/campaign.h"
#include "sim/store/bugs/seed_search.h"
#include "sim/store/bugs/table.h"

namespace paxosstore::paxsim {

struct BugSearchOptions {
  uint64_t first_seed = 1;
  uint64_t last_seed = kMeasuredSeeds;
  std::optional<std::chrono::milliseconds> time;  // The search starts no seed after this time.
  std::string scenario;  // If not empty, the search skips the seeds of all other scenarios.
  bool alone = false;    // Each bug runs alone on every seed that reaches it.
  std::chrono::milliseconds run_limit = std::chrono::seconds(10);  // See SeedSearch::Options.
};

// Runs the measurement, and prints the bugs found, the failing seeds and the progress. REQUIRES:
// sim::PlantedBugsAreCompiledIn().
class BugMeasurement {
 public:
  // Stores the table. It is called every few seconds and at the end of each step.
  using Save = std::function<absl::Status()>;

  // `stock` is the plan of the stock campaign, without canaries. It must outlive this object, and
  // so must the table. Only the rows of `bugs` change. REQUIRES: `bugs` is not empty.
  BugMeasurement(const CampaignPlan& stock, const BugSearchOptions& options,
                 const std::vector<PlantedBug>& bugs, BugTable* table, Save save);
  ~BugMeasurement();
  BugMeasurement(const BugMeasurement&) = delete;
  BugMeasurement& operator=(const BugMeasurement&) = delete;

  // Runs each bug on the seeds that have found it before, and marks it as missed if none fails.
  absl::Status TryKeptSeeds();
  // Searches the range of seeds for the bugs that are not found yet, until none is left.
  absl::Status Search();

  // The number of seeds that have failed without a planted bug.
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
  const std::span<SoughtBug> bugs_;  // This memory is shared with the workers.
  std::vector<uint64_t> clean_failures_;
  bool searching_ = false;
  uint64_t seeds_done_ = 0;  // The count starts again with each step.
  uint64_t runs_ = 0;
};

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_STORE_BUGS_MEASUREMENT_H_
