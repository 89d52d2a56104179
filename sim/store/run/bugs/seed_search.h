// Decides which planted bugs one seed finds, with far fewer runs than there are bugs.
//
// A clean run, in which no bug is active, shows which bugs' code the seed executes. These are
// switched on in groups, and a group that fails is bisected. A bug counts as found only if it fails
// alone and the clean run passes.
//
// A bug that changes the schedule of a run can mask another bug of its group. Therefore the bugs
// that usually change the trace have a group of their own, whose members vary with the seed, and
// each bug also runs alone now and then. The search can still miss a seed that finds a bug.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_SEED_SEARCH_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_SEED_SEARCH_H_

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "sim/store/run/bugs/trial.h"

namespace paxosstore::sim {

// The state of the search for one bug. Processes that search different seeds share it.
struct SoughtBug {
  PlantedBug bug = PlantedBug::kNone;
  // True if the bug breaks determinism, and so shows only when a seed runs twice.
  bool needs_rerun = false;
  std::atomic<bool> found = false;
  // The number of seeds whose run without any bug passed and executed this bug's code.
  std::atomic<uint32_t> reached = 0;
  std::atomic<uint32_t> runs_alone = 0;  // The number of runs in which only this bug was active.
  // The number of runs with only this bug whose trace differed from that of the bug-free run.
  std::atomic<uint32_t> changed = 0;
  // The number of runs with only this bug that exceeded the short CPU limit, since it last passed a
  // run with the long limit.
  std::atomic<uint32_t> timeouts = 0;
  // How often this bug was in a small group of bugs that failed a run although neither half of the
  // group did. Such a bug is run alone more often.
  std::atomic<uint32_t> suspicion = 0;
};

struct SeedFindings {
  struct Find {
    PlantedBug bug;
    std::string oracle;
  };
  // The name of the oracle that fails on this seed without any planted bug, or empty if that run
  // passes. If it is set, `finds` is empty.
  std::string clean_failure;
  std::vector<Find> finds;
  uint64_t runs = 0;
};

class SeedSearch {
 public:
  struct Options {
    uint64_t seed = 0;
    bool is_rerun = false;  // True if the campaign runs this seed twice to check determinism.
    // A run counts as hung if it exceeds both this CPU time and 20 times that of the bug-free run.
    std::chrono::microseconds run_limit = std::chrono::seconds(10);
  };
  using Runner = std::function<TrialResult(const Trial&)>;
  using Bugs = std::vector<SoughtBug*>;

  // Runs the seed once without any bug, to learn which of `bugs` have code that it executes. The
  // bugs must outlive this object.
  SeedSearch(Options options, Runner runner, const Bugs& bugs);

  // Tries the bugs that the seed reaches and that are not found yet, and returns those that fail a
  // run. It activates many bugs in one run, and bisects a group that fails.
  SeedFindings TryInGroups();
  // Tries each bug that the seed reaches and that is not found yet in a run of its own, and returns
  // those that fail. This is slower than TryInGroups, but no bug can mask another.
  SeedFindings TryEachAlone();

 private:
  TrialResult Run(std::span<SoughtBug* const> group, std::chrono::microseconds limit);
  std::chrono::microseconds ShortLimit() const;
  std::chrono::microseconds LongLimit() const;
  // Runs the seed with only `bug` active, and records a find. Returns true if the run failed, or if
  // the bug was found before.
  bool TryAlone(SoughtBug* bug, bool with_long_limit);
  // Runs the seed with all bugs of `group`. If that run fails, tries each half and returns true.
  bool Bisect(std::span<SoughtBug* const> group);

  const Options options_;
  const Runner runner_;
  TrialResult clean_;
  Bugs candidates_;
  SeedFindings findings_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_SEED_SEARCH_H_
