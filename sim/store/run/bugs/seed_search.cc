#include "sim/store/run/bugs/seed_search.h"

#include <paxsim/sim_random.h>

#include <algorithm>
#include <utility>

namespace paxosstore::sim {
namespace {

// Most bugs fail in one of their first runs, so groups of new bugs would nearly always fail.
constexpr uint32_t kFirstRunsAlone = 4;
// A run that hangs is expensive, so a bug first gets some chances to fail in another way.
constexpr uint32_t kTimeoutsBeforeLongLimit = 3;
constexpr size_t kSuspectGroupMax = 4;

bool UsuallyChangesTrace(const SoughtBug& bug) { return bug.changed * 8 > bug.runs_alone; }

// Prefers suspects, and bugs that have seldom run alone, for example because few seeds reach them.
bool DeservesRunAloneMore(const SoughtBug* a, const SoughtBug* b) {
  return uint64_t{a->runs_alone} * (1 + b->suspicion) <
         uint64_t{b->runs_alone} * (1 + a->suspicion);
}

}  // namespace

SeedSearch::SeedSearch(Options options, Runner runner, const Bugs& bugs)
    : options_(options), runner_(std::move(runner)) {
  clean_ = Run({}, CampaignPlan().run_limit);
  findings_.clean_failure = clean_.oracle;
  if (clean_.failed()) return;
  for (SoughtBug* bug : bugs) {
    if (bug->found || std::ranges::count(clean_.reached, bug->bug) == 0) continue;
    ++bug->reached;
    if (!bug->needs_rerun || options_.is_rerun) candidates_.push_back(bug);
  }
}

TrialResult SeedSearch::Run(std::span<SoughtBug* const> group, std::chrono::microseconds limit) {
  Trial trial{options_.seed, {}, limit, group.size() == 1 && group.front()->needs_rerun};
  for (const SoughtBug* bug : group) trial.bugs.push_back(bug->bug);
  ++findings_.runs;
  return runner_(trial);
}

std::chrono::microseconds SeedSearch::ShortLimit() const {
  return clean_.cpu * 5 + std::chrono::milliseconds(300);
}

std::chrono::microseconds SeedSearch::LongLimit() const {
  return std::max(options_.run_limit, clean_.cpu * 20);
}

bool SeedSearch::TryAlone(SoughtBug* bug, bool with_long_limit) {
  if (bug->found) return true;
  with_long_limit |= bug->needs_rerun || bug->timeouts >= kTimeoutsBeforeLongLimit;
  const TrialResult result = Run({&bug, 1}, with_long_limit ? LongLimit() : ShortLimit());
  ++bug->runs_alone;
  if (result.trace_hash != clean_.trace_hash) ++bug->changed;
  if (!result.failed()) {
    if (with_long_limit) bug->timeouts = 0;
    return false;
  }
  if (result.oracle == kRunHung && !with_long_limit) {
    ++bug->timeouts;
  } else if (!bug->found.exchange(true)) {
    findings_.finds.push_back({bug->bug, result.oracle});
  }
  return true;
}

bool SeedSearch::Bisect(std::span<SoughtBug* const> group) {
  if (group.empty()) return false;
  if (group.size() == 1) return TryAlone(group.front(), false);
  if (!Run(group, ShortLimit()).failed()) return false;
  const bool first_fails = Bisect(group.first(group.size() / 2));
  const bool second_fails = Bisect(group.subspan(group.size() / 2));
  if (!first_fails && !second_fails && group.size() <= kSuspectGroupMax) {
    for (SoughtBug* bug : group) ++bug->suspicion;
  }
  return true;
}

SeedFindings SeedSearch::TryEachAlone() {
  for (SoughtBug* bug : candidates_) TryAlone(bug, true);
  return findings_;
}

SeedFindings SeedSearch::TryInGroups() {
  sim::RandomStream random(sim::SubSeed(options_.seed, "groups of planted bugs"), nullptr);
  for (size_t i = candidates_.size(); i > 1; --i) {
    std::swap(candidates_[i - 1], candidates_[random.Below(i)]);
  }
  Bugs rest;
  for (SoughtBug* bug : candidates_) {
    if (candidates_.size() <= 2 || bug->needs_rerun || bug->runs_alone < kFirstRunsAlone) {
      TryAlone(bug, false);
    } else {
      rest.push_back(bug);
    }
  }
  // Besides the quiet group, each seed runs either one bug alone or the disturbing group.
  const bool one_alone = !rest.empty() && random.Below(2) == 0;
  if (one_alone) {
    const auto chosen = std::ranges::min_element(rest, DeservesRunAloneMore);
    TryAlone(*chosen, false);
    rest.erase(chosen);
  }
  Bugs quiet, disturbing;
  for (SoughtBug* bug : rest) {
    if (!UsuallyChangesTrace(*bug)) {
      if (random.Below(16 + bug->suspicion) < 15) quiet.push_back(bug);
    } else if (!one_alone && random.Below(4 + bug->suspicion) < 3) {
      disturbing.push_back(bug);
    }
  }
  Bisect(quiet);
  Bisect(disturbing);
  return findings_;
}

}  // namespace paxosstore::sim
