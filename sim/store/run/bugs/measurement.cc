#include "sim/store/run/bugs/measurement.h"

#include <paxsim/os.h>
#include <sys/mman.h>

#include <algorithm>
#include <cstdio>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "absl/strings/str_format.h"
#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "sim/store/run/bugs/canary.h"
#include "sim/store/run/bugs/trial.h"
#include "sim/store/run/planted.h"
#include "sim/store/run/subject/store_case.h"

namespace paxosstore::sim {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SeedFindings::Find, bug, oracle)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SeedFindings, clean_failure, finds, runs)

namespace {

// An older seed often finds its bug again, since it still draws the same cluster and faults.
constexpr size_t kKeptSeedsMax = 3;
constexpr std::chrono::seconds kCheckpointEvery{10};

std::span<SoughtBug> MapSharedBugs(size_t count) {
  void* memory = ::mmap(nullptr, count * sizeof(SoughtBug), PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  CHECK(memory != MAP_FAILED);
  std::uninitialized_default_construct_n(static_cast<SoughtBug*>(memory), count);
  return {static_cast<SoughtBug*>(memory), count};
}

// Returns true if the stock campaign runs a canary on this seed, which therefore finds no other
// bug.
bool IsStockCanary(uint64_t seed) { return IsCanarySeed(seed, kCanaryOneInByDefault); }

}  // namespace

BugMeasurement::BugMeasurement(const CampaignPlan& stock, const BugSearchOptions& options,
                               const std::vector<PlantedBug>& bugs, BugTable* table, Save save)
    : stock_(stock),
      options_(options),
      table_(table),
      save_(std::move(save)),
      bugs_(MapSharedBugs(bugs.size())) {
  for (size_t i = 0; i < bugs.size(); ++i) {
    bugs_[i].bug = bugs[i];
    bugs_[i].needs_rerun = RowOf(bugs[i]).kind == BugKind::kDeterminism;
  }
}

BugMeasurement::~BugMeasurement() { ::munmap(bugs_.data(), bugs_.size_bytes()); }

BugRow& BugMeasurement::RowOf(PlantedBug bug) const {
  return table_->at(std::string(sim::InfoOf(bug).name));
}

SeedSearch::Bugs BugMeasurement::Unfound() const {
  SeedSearch::Bugs unfound;
  for (SoughtBug& bug : bugs_) {
    if (!bug.found) unfound.push_back(&bug);
  }
  return unfound;
}

SeedSearch BugMeasurement::SearchOf(uint64_t seed, const SeedSearch::Bugs& bugs) const {
  return SeedSearch(
      {seed, IsRerunSeed(stock_, seed), options_.run_limit},
      [this](const Trial& trial) { return RunTrial(stock_, trial); }, bugs);
}

void BugMeasurement::Record(uint64_t seed, const SeedFindings& findings) {
  ++seeds_done_;
  runs_ += findings.runs;
  const std::string scenario = ScenarioOfSeed(stock_, seed).scenario->name();
  if (!findings.clean_failure.empty() && std::ranges::count(clean_failures_, seed) == 0) {
    clean_failures_.push_back(seed);
    absl::PrintF("FAILS WITHOUT A BUG  %s: paxsim run %s --seed %d\n", findings.clean_failure,
                 scenario, seed);
  }
  for (const SeedFindings::Find& find : findings.finds) {
    BugRow& row = RowOf(find.bug);
    std::erase(row.seeds, seed);
    row.seeds.insert(row.seeds.begin(), seed);
    row.seeds.resize(std::min(row.seeds.size(), kKeptSeedsMax));
    row.scenario = scenario;
    row.oracle = find.oracle;
    row.searched = row.reached = 0;
    absl::PrintF("found   %-32s seed %4d  %s  %s\n", std::string(sim::InfoOf(find.bug).name), seed,
                 scenario, find.oracle);
  }
  std::fflush(stdout);
}

absl::Status BugMeasurement::Checkpoint() {
  const SeedSearch::Bugs unfound = Unfound();
  if (searching_ && seeds_done_ > 0) {
    for (const SoughtBug* bug : unfound) {
      RowOf(bug->bug).searched = seeds_done_;
      RowOf(bug->bug).reached = std::min<uint64_t>(bug->reached, seeds_done_);
    }
  }
  absl::FPrintF(stderr, "%d %s, %d runs so far: %d of %d bugs found\n", seeds_done_,
                searching_ ? "seeds searched" : "kept seeds tried", runs_,
                bugs_.size() - unfound.size(), bugs_.size());
  return save_();
}

absl::Status BugMeasurement::ForSeeds(const std::vector<uint64_t>& seeds,
                                      const std::function<SeedFindings(uint64_t)>& search,
                                      const std::function<bool()>& stop) {
  WorkerPool pool(stock_.jobs, [&](uint64_t seed) { return nlohmann::json(search(seed)).dump(); });
  absl::Status status;
  size_t started = 0;
  auto saved = std::chrono::steady_clock::now();
  const auto next = [&]() -> std::optional<uint64_t> {
    if (started == seeds.size() || !status.ok() || stop()) return std::nullopt;
    return seeds[started++];
  };
  const auto ended = [&](uint64_t seed, const WorkerPool::Outcome& outcome) {
    if (outcome.result.has_value()) {
      Record(seed, nlohmann::json::parse(*outcome.result).get<SeedFindings>());
    } else {
      status.Update(absl::UnavailableError(absl::StrFormat("the worker of seed %d died", seed)));
    }
  };
  const auto tick = [&] {
    if (std::chrono::steady_clock::now() - saved < kCheckpointEvery) return;
    saved = std::chrono::steady_clock::now();
    status.Update(Checkpoint());
  };
  if (!pool.Run(next, ended, tick)) return absl::UnavailableError("no process could be started");
  return status;
}

absl::Status BugMeasurement::TryKeptSeeds() {
  for (size_t age = 0; age < kKeptSeedsMax; ++age) {
    std::map<uint64_t, SeedSearch::Bugs> kept;
    for (SoughtBug* bug : Unfound()) {
      const std::vector<uint64_t>& seeds = RowOf(bug->bug).seeds;
      if (age < seeds.size() && !IsStockCanary(seeds[age])) kept[seeds[age]].push_back(bug);
    }
    std::vector<uint64_t> seeds;
    for (const auto& [seed, bugs] : kept) seeds.push_back(seed);
    RETURN_IF_ERROR(ForSeeds(
        seeds, [&](uint64_t seed) { return SearchOf(seed, kept.at(seed)).TryEachAlone(); },
        [] { return false; }));
  }
  for (SoughtBug* bug : Unfound()) {
    RowOf(bug->bug).scenario.clear();
    RowOf(bug->bug).oracle.clear();
    bug->reached = 0;
  }
  return Checkpoint();
}

absl::Status BugMeasurement::Search() {
  searching_ = true;
  seeds_done_ = 0;
  std::vector<uint64_t> seeds;
  for (uint64_t seed = options_.first_seed; seed <= options_.last_seed; ++seed) {
    const bool wanted = options_.scenario.empty() ||
                        options_.scenario == ScenarioOfSeed(stock_, seed).scenario->name();
    if (wanted && !IsStockCanary(seed)) seeds.push_back(seed);
  }
  const auto search = [this](uint64_t seed) {
    SeedSearch one = SearchOf(seed, Unfound());
    return options_.alone ? one.TryEachAlone() : one.TryInGroups();
  };
  const auto began = std::chrono::steady_clock::now();
  const auto stop = [&] {
    return Unfound().empty() || (options_.time.has_value() &&
                                 std::chrono::steady_clock::now() - began >= *options_.time);
  };
  RETURN_IF_ERROR(ForSeeds(seeds, search, stop));
  return Checkpoint();
}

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
