#include "tools/paxsim/guided_comparison.h"

#include <paxsim/os.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <nlohmann/json.hpp>
#include <numeric>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "core/base/status_macros.h"
#include "sim/lib/campaign/guided_search.h"
#include "sim/lib/campaign/results_file.h"
#include "sim/store/run/bugs/seed_search.h"
#include "sim/store/run/planted.h"
#include "tools/paxsim/store_subject.h"

namespace paxosstore::sim {
namespace {

constexpr size_t kHardestBugs = 20;
// With 80 CPU minutes, each pair of campaigns is about as long as the stock campaign.
constexpr uint64_t kCampaignPairs = 4;
// The pairs start at multiples of this seed, far from the seeds that have shown the bugs to be
// hard.
constexpr uint64_t kPairSeeds = 84'000'000;

// The progress of one campaign. Its times are CPU seconds of its runs without a bug.
struct Discoveries {
  uint64_t runs = 0;
  double seconds = 0;
  std::map<std::string, double> found_at;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Discoveries, runs, seconds, found_at)
using PlainAndGuided = std::array<Discoveries, 2>;

// This pairs a plain and a guided campaign with one first seed. Their common seeds run only once.
class CampaignPair {
 public:
  CampaignPair(const GuidedComparison& comparison, const CampaignPlan& plan)
      : comparison_(comparison), plan_(plan), sought_(comparison.bugs.size()) {}

  absl::StatusOr<PlainAndGuided> Run();

 private:
  absl::Status OpenResults();
  // Runs `seed` without a bug, and then with the bugs that one of `campaigns` has not found yet.
  // Returns the record of the first run, with two fields that guided search does not read:
  // `conditions` has the bugs that were found, and `ended_ms` the CPU time of all these runs.
  RunRecord Try(uint64_t seed, std::span<Discoveries> campaigns);
  // Adds the run of `seed` to `campaigns`, and returns it.
  absl::StatusOr<RunRecord> Advance(uint64_t seed, std::span<Discoveries> campaigns);

  const GuidedComparison& comparison_;
  const CampaignPlan& plan_;
  std::vector<SoughtBug> sought_;
  std::unique_ptr<ResultsFile> results_;
  std::map<uint64_t, RunRecord> tried_;
  std::chrono::milliseconds spent_{0};
};

absl::Status CampaignPair::OpenResults() {
  const std::string path = absl::StrCat(comparison_.folder, "/", plan_.first_seed, ".jsonl");
  CampaignHeader header;
  header.build = BuildOfThisProgram();
  header.settings["--bug"] = absl::StrJoin(comparison_.bugs, ",");
  for (const NamedCase& named : plan_.scenarios) header.scenarios.push_back({named.path, ""});
  ASSIGN_OR_RETURN(results_, ResultsFile::Open(path));
  const auto add = [this](const RunRecord& run) { tried_[run.seed] = run; };
  ASSIGN_OR_RETURN(const std::optional<CampaignHeader> before, results_->Read(add));
  if (const auto why = WhyNotTogether(header, before.value_or(header))) {
    return absl::FailedPreconditionError(path + ": " + *why + "; name another directory");
  }
  return results_->Begin(header);
}

RunRecord CampaignPair::Try(uint64_t seed, std::span<Discoveries> campaigns) {
  SeedSearch::Bugs bugs;
  for (size_t i = 0; i < sought_.size(); ++i) {
    const std::string& name = comparison_.bugs[i];
    sought_[i].bug = FindPlantedBug(name)->bug;
    sought_[i].found = std::ranges::all_of(
        campaigns, [&](const Discoveries& one) { return one.found_at.contains(name); });
    bugs.push_back(&sought_[i]);
  }
  TakeReachedPlantedBugs();
  RunRecord run = RunOne(plan_, seed);
  const TrialResult clean{run.failure.has_value() ? run.failure->oracle : "", run.trace_hash,
                          std::chrono::microseconds(run.cpu_us), TakeReachedPlantedBugs()};
  const auto runner = [&](const Trial& trial) {
    const TrialResult result = trial.bugs.empty() ? clean : RunTrial(plan_, trial);
    run.ended_ms += (result.oracle == kRunHung ? trial.cpu_limit : result.cpu).count() / 1000;
    return result;
  };
  const SeedFindings findings = SeedSearch({seed}, runner, bugs).TryInGroups();
  run.conditions.clear();
  for (const auto& find : findings.finds) run.conditions[std::string(InfoOf(find.bug).name)] = true;
  return run;
}

absl::StatusOr<RunRecord> CampaignPair::Advance(uint64_t seed, std::span<Discoveries> campaigns) {
  if (!tried_.contains(seed))
    RETURN_IF_ERROR(results_->Append(tried_[seed] = Try(seed, campaigns)));
  const RunRecord& run = tried_[seed];
  if (run.failure.has_value()) absl::FPrintF(stderr, "FAILS WITHOUT A BUG  %s\n", run.replay);
  spent_ += std::chrono::milliseconds(run.ended_ms);
  for (Discoveries& campaign : campaigns) {
    ++campaign.runs;
    campaign.seconds += static_cast<double>(run.cpu_us) / 1e6;
    for (const auto& [bug, found] : run.conditions)
      campaign.found_at.emplace(bug, campaign.seconds);
  }
  return run;
}

absl::StatusOr<PlainAndGuided> CampaignPair::Run() {
  RETURN_IF_ERROR(OpenResults());
  GuidedSearch search(plan_, /*cases_differ=*/false, {});
  PlainAndGuided both;
  for (uint64_t planned = plan_.first_seed; spent_ * kCampaignPairs < comparison_.cpu; ++planned) {
    const uint64_t seed = search.Choose(planned).value();
    ASSIGN_OR_RETURN(RunRecord run,
                     Advance(planned, std::span(both).first(seed == planned ? 2 : 1)));
    if (seed != planned) {
      ASSIGN_OR_RETURN(run, Advance(seed, std::span(both).last(1)));
      run.instead_of = planned;
    }
    search.Add(run);
  }
  return both;
}

// Returns the two-sided p-value of the sum of `gains`, by a permutation test of their signs.
double ChanceOfGains(const std::vector<double>& gains) {
  constexpr int kPermutations = 100'000;
  const double observed = std::abs(std::accumulate(gains.begin(), gains.end(), 0.0));
  RandomStream random(1, nullptr);
  double as_large = 0;
  for (int i = 0; i < kPermutations; ++i) {
    double sum = 0;
    for (const double gain : gains) sum += random.Below(2) == 0 ? gain : -gain;
    if (std::abs(sum) >= observed) ++as_large;
  }
  return as_large / kPermutations;
}

void PrintDiscoveries(const std::vector<std::string>& bugs,
                      const std::vector<PlainAndGuided>& pairs) {
  absl::PrintF("CPU seconds until the first find, plain/guided, in each pair of campaigns\n");
  std::array<double, 2> seconds = {};
  std::array<int, 2> finds = {};
  std::vector<double> gains;
  for (const std::string& bug : bugs) {
    absl::PrintF("%-32s", bug);
    double& gain = gains.emplace_back();
    for (const PlainAndGuided& pair : pairs) {
      // Both campaigns get the same CPU time, and a miss counts as all of it.
      const double limit = std::min(pair[0].seconds, pair[1].seconds);
      std::array<std::string, 2> cells;
      for (const size_t i : {0, 1}) {
        const bool found = pair[i].found_at.contains(bug) && pair[i].found_at.at(bug) <= limit;
        const double time = found ? pair[i].found_at.at(bug) : limit;
        finds[i] += found ? 1 : 0;
        seconds[i] += time;
        gain += i == 0 ? time : -time;
        cells[i] = found ? absl::StrFormat("%.0f", time) : "-";
      }
      absl::PrintF(" %4s/%-4s", cells[0], cells[1]);
    }
    absl::PrintF("\n");
  }
  for (const auto& [plain, guided] : pairs) {
    absl::PrintF("%d runs took %.0f/%.0f s\n", plain.runs, plain.seconds, guided.seconds);
  }
  const size_t searches = bugs.size() * pairs.size();
  for (const size_t i : {0, 1}) {
    absl::PrintF("%s: %d of %d searches found their bug; a search took %.1f s on average\n",
                 i == 0 ? "plain" : "guided", finds[i], searches,
                 seconds[i] / static_cast<double>(searches));
  }
  absl::PrintF("chance alone gives such a difference in time with p = %.3f\n",
               ChanceOfGains(gains));
}

}  // namespace

std::vector<std::string> HardestBugs(const BugTable& table) {
  std::vector<std::string> names;
  for (const auto& [name, row] : table) {
    if (row.found() && row.kind == BugKind::kStore && row.oracle != kRunHung) names.push_back(name);
  }
  std::ranges::stable_sort(names, std::greater(), [&](const std::string& name) {
    const std::vector<uint64_t>& seeds = table.at(name).seeds;
    return std::accumulate(seeds.begin(), seeds.end(), uint64_t{0}) / seeds.size();
  });
  names.resize(std::min(names.size(), kHardestBugs));
  return names;
}

absl::Status CompareGuidedSearch(const GuidedComparison& comparison) {
  CampaignPlan plan;
  ASSIGN_OR_RETURN(plan.scenarios, StoreSubject().Find({}));
  WorkerPool pool(comparison.jobs, [&](uint64_t index) {
    plan.first_seed = (index + 1) * kPairSeeds;
    const absl::StatusOr<PlainAndGuided> pair = CampaignPair(comparison, plan).Run();
    return pair.ok() ? nlohmann::json(*pair).dump() : std::string(pair.status().message());
  });
  std::vector<std::string> results(kCampaignPairs, "a worker process died or could not be started");
  uint64_t started = 0;
  pool.Run([&] { return started < kCampaignPairs ? std::optional(started++) : std::nullopt; },
           [&](uint64_t index, const WorkerPool::Outcome& outcome) {
             if (outcome.result.has_value()) results[index] = *outcome.result;
           },
           [] {});
  std::vector<PlainAndGuided> pairs;
  for (const std::string& result : results) {
    if (!nlohmann::json::accept(result)) return absl::UnavailableError(result);
    pairs.push_back(nlohmann::json::parse(result).get<PlainAndGuided>());
  }
  PrintDiscoveries(comparison.bugs, pairs);
  return absl::OkStatus();
}

}  // namespace paxosstore::sim
