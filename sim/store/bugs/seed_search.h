// Decides which planted bugs one seed finds, with far fewer runs than there are bugs.
//
// A clean run shows which bugs the seed reaches. These are switched on in groups, and a group that
// fails is bisected. A bug counts as found only if it fails alone and the clean run passes.
//
// A bug that changes the schedule of a run can mask another bug of its group. Therefore the bugs
// that usually change the trace have a group of their own, whose members vary with the seed, and
// each bug also runs alone now and then. The search can still miss a seed that finds a bug.
#ifndef PAXOSSTORE_SIM_STORE_BUGS_SEED_SEARCH_H_
#define PAXOSSTORE_SIM_STORE_BUGS_SEED_SEARCH_H_

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "sim/store/bugs/trial.h"

namespace paxosstore::paxsim {

// The state of the search for one bug. Processes that search different seeds share it.
struct SoughtBug {
  PlantedBug bug = PlantedBug::kNone;
  bool needs_rerun = false;  // The bug shows only when a seed runs twice.
  std::atomic<bool> found = false;
  std::atomic<uint32_t> reached = 0;     // The number of passing clean runs that reached it.
  std::atomic<uint32_t> runs_alone = 0;  // The number of runs with only this bug,
  std::atomic<uint32_t> changed = 0;     // how many of them changed the trace,
  std::atomic<uint32_t> timeouts = 0;    // and how many exceeded the short time limit.
  std::atomic<uint32_t> suspicion = 0;   // The number of small groups that failed only as a whole.
};

struct SeedFindings {
  struct Find {
    PlantedBug bug;
    std::string oracle;
  };
  std::string clean_failure;  // The oracle that fails without any bug. Then there are no finds.
  std::vector<Find> finds;
  uint64_t runs = 0;
};

class SeedSearch {
 public:
  struct Options {
    uint64_t seed = 0;
    bool is_rerun = false;  // The campaign runs this seed twice.
    // A run counts as hung if it takes this much CPU time, and also 20 times that of the clean run.
    std::chrono::microseconds run_limit = std::chrono::seconds(10);
  };
  using Runner = std::function<TrialResult(const Trial&)>;
  using Bugs = std::vector<SoughtBug*>;

  // Does the clean run. The bugs must outlive this object.
  SeedSearch(Options options, Runner runner, const Bugs& bugs);

  // Each of these tries the bugs that the clean run has reached and that are not found yet.
  SeedFindings TryInGroups();
  SeedFindings TryEachAlone();

 private:
  TrialResult Run(std::span<SoughtBug* const> group, std::chrono::microseconds limit);
  std::chrono::microseconds ShortLimit() const;
  std::chrono::microseconds LongLimit() const;
  // These two functions return whether the run has failed.
  bool TryAlone(SoughtBug* bug, bool with_long_limit);
  bool Bisect(std::span<SoughtBug* const> group);

  const Options options_;
  const Runner runner_;
  TrialResult clean_;
  Bugs candidates_;
  SeedFindings findings_;
};

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_SIM_STORE_BUGS_SEED_SEARCH_H_
