#include "sim/lib/reports/campaign/report_builder.h"

#include <paxsim/campaign.h>
#include <paxsim/search.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "absl/strings/str_format.h"
#include "sim/lib/shrink/failure_case.h"

namespace paxsim {
namespace {

// An outcome with a lower probability than this is not attributed to chance.
constexpr double kTooUnlikely = 0.001;

// Returns the digest that is used to compare two records of the same run.
uint64_t ResultOf(const RunRecord& run) {
  return run.trace_hash * 2 + (run.failure.has_value() ? 1 : 0);
}

void AddRun(const RunRecord& run, reports::ScenarioRow* row) {
  ++row->runs;
  row->failures += run.failure.has_value() ? 1 : 0;
  if (!run.allowed_failure.empty() && run.allowed_failure != kHistoryUndecided)
    ++row->allowed_failures;
  row->events += run.events;
  row->virtual_time = row->virtual_time + run.virtual_time;
  row->answered += run.answered;
  row->unknown += run.unknown;
  row->not_done += run.not_done;
  AddCounts(run.counters, &row->counters);
  row->reruns += run.rerun ? 1 : 0;
  AddCounts(run.faults, &row->faults);
  for (const auto& [event, fired] : run.conditions) {
    ++row->conditions[event].runs;
    row->conditions[event].fired += fired ? 1 : 0;
  }
}

bool BySeed(const RunRecord& a, const RunRecord& b) { return a.seed < b.seed; }

}  // namespace

double ChanceOfAtMost(uint64_t found, const std::vector<uint64_t>& permille) {
  // chances[k] is the probability of exactly k hits in the runs so far, for k up to `found`.
  std::vector<double> chances(found + 1, 0.0);
  chances[0] = 1;
  for (const uint64_t p : permille) {
    const double hit = static_cast<double>(p) / 1000;
    for (size_t k = chances.size(); k-- > 0;) {
      chances[k] = chances[k] * (1 - hit) + (k > 0 ? chances[k - 1] * hit : 0);
    }
  }
  double sum = 0;
  for (const double chance : chances) sum += chance;
  return std::min(sum, 1.0);
}

ReportBuilder::ReportBuilder(CampaignHeader header) : header_(std::move(header)) {
  report_.title = header_.title;
  report_.commit = header_.commit;
  report_.command = header_.command;
  report_.unjudged = header_.unjudged;
  report_.first_seed = header_.first_seed;
  report_.seeds = header_.seeds;
  report_.asked_time_ms = header_.time_ms;
  report_.shards = header_.shard.count;
  report_.fault_kinds = header_.catalogue.fault_kinds;
  report_.counters = header_.catalogue.counters;
  for (const std::string& text : header_.continue_past) report_.known_failures.push_back({text});
  report_.canaries.available = !header_.catalogue.canaries.empty();
  report_.sometimes_counted = header_.counts_rare_branches;
  report_.sometimes_required = header_.require_sometimes;
  report_.canaries.one_in = header_.canary_one_in;
  report_.all.name = "all";
  for (const CampaignHeader::Scenario& scenario : header_.scenarios) {
    rows_[scenario.path] = report_.scenarios.size();
    const std::string stem = std::filesystem::path(scenario.path).stem().string();
    report_.scenarios.push_back(
        {.name = scenario.name.empty() ? stem : scenario.name, .path = scenario.path});
  }
  report_.timing.scenario_cpu_us.resize(report_.scenarios.size());
}

absl::Status ReportBuilder::Add(const RunRecord& run) {
  const auto [known, added] = results_.try_emplace(run.seed, ResultOf(run));
  if (!added) {
    if (known->second == ResultOf(run)) return absl::OkStatus();
    return absl::DataLossError(absl::StrFormat(
        "seed %d appears twice with different results: the files belong to different campaigns",
        run.seed));
  }
  report_.trace_hash += run.trace_hash * (2 * run.seed + 1);
  report_.timing.cpu_us += run.cpu_us;
  if (run.canary.empty()) {
    AddHonest(run);
    return absl::OkStatus();
  }
  reports::CanaryRow& row = canaries_[run.canary];
  row.scenario = std::filesystem::path(run.scenario).stem().string();
  ++row.runs;
  row.found += run.failure.has_value() && HasEnded(*run.failure) ? 1 : 0;
  return absl::OkStatus();
}

void ReportBuilder::AddHonest(const RunRecord& run) {
  AddRun(run, &report_.all);
  if (const auto row = rows_.find(run.scenario); row != rows_.end()) {
    AddRun(run, &report_.scenarios[row->second]);
    report_.timing.scenario_cpu_us[row->second] += run.cpu_us;
  }
  for (const auto& [others, latencies] : run.latencies) latencies_[others].Add(latencies);
  AddCounts(run.sometimes, &sometimes_);
  for (const auto& [name, tally] : run.oracles) {
    reports::OracleRow& row = report_.oracles[name];
    row.tally.Judged(tally.judged);
    AddCounts(tally.exempt, &row.tally.exempt);
    row.runs += tally.judged > 0 ? 1 : 0;
  }
  for (reports::KnownFailureRow& row : report_.known_failures) {
    if (row.text == run.known_failure) ++row.runs;
  }
  if (!run.failure.has_value()) return;
  const std::string signature = SignatureOf(*run.failure);
  auto& group = groups_[signature + (header_.catalogue.cases_differ ? run.scenario : "")];
  group.signature = signature;
  group.runs.push_back(run);
}

void ReportBuilder::AddShard(uint32_t index, uint64_t wall_ms, bool ended) {
  report_.cut_short |= !ended && !header_.seeds.has_value();
  uint64_t& time = shards_[index];
  time = std::max(time, wall_ms);
}

uint64_t ReportBuilder::MissingRuns() const {
  if (!header_.seeds.has_value()) return 0;
  std::vector<bool> there(header_.shard.count + 1);
  for (const auto& [index, time] : shards_) there[index] = true;
  uint64_t missing = 0;
  for (uint64_t task = 0; task < *header_.seeds; ++task) {
    const bool is_due = there[ShardOf(task, header_.shard.count)];
    if (is_due && !results_.contains(header_.first_seed + task)) ++missing;
  }
  return missing;
}

reports::Canaries ReportBuilder::FinishCanaries() const {
  reports::Canaries canaries = report_.canaries;
  uint64_t expected_permille = 0;
  std::vector<uint64_t> chances;
  const std::vector<Catalogue::Bug>& bugs = header_.catalogue.canaries;
  for (const auto& [name, counted] : canaries_) {
    reports::CanaryRow& row = canaries.rows.emplace_back(counted);
    row.bug = name;
    const auto bug = std::ranges::find(bugs, name, &Catalogue::Bug::name);
    if (bug != bugs.end()) {
      row.mechanism = bug->mechanism;
      row.expected_permille = bug->expected_permille;
    }
    canaries.runs += row.runs;
    canaries.found += row.found;
    expected_permille += row.expected_permille * row.runs;
    chances.insert(chances.end(), row.runs, row.expected_permille);
  }
  canaries.expected = static_cast<double>(expected_permille) / 1000;
  canaries.probability = ChanceOfAtMost(canaries.found, chances);
  canaries.too_few = canaries.probability < kTooUnlikely;
  return canaries;
}

void ReportBuilder::FinishCounts(reports::CampaignReport* report) const {
  for (const auto& [name, count] : report->all.faults) {
    if (std::ranges::count(report->fault_kinds, name, &Catalogue::Kind::name) > 0) continue;
    report->fault_kinds.push_back({name, kOtherFaults});
  }
  for (const std::string& name : header_.catalogue.oracles) {
    const auto is_rule = [&name](const auto& row) { return row.first.starts_with(name + ": "); };
    if (std::ranges::none_of(report->oracles, is_rule)) report->oracles.try_emplace(name);
  }
  std::map<std::string, Latencies> latencies = latencies_;
  for (const std::string& others : header_.catalogue.latencies) {
    const auto found = latencies.extract(others);
    if (!found.empty()) report->latencies.push_back({others, found.mapped()});
  }
  for (const auto& [others, row] : latencies) report->latencies.push_back({others, row});
  if (!report->sometimes_counted) return;
  Counts unlisted = sometimes_;
  for (const auto& [name, what] : header_.catalogue.rare_branches) {
    report->sometimes.push_back({name, what, CountOf(sometimes_, name)});
    unlisted.erase(name);
  }
  for (const auto& [name, count] : unlisted) report->sometimes.push_back({name, "", count});
}

reports::CampaignReport ReportBuilder::Finish() const {
  reports::CampaignReport report = report_;
  for (const auto& [signature, group] : groups_) {
    reports::FailureGroup& sorted = report.groups.emplace_back(group);
    std::sort(sorted.runs.begin(), sorted.runs.end(), BySeed);
  }
  std::sort(report.groups.begin(), report.groups.end(),
            [](const auto& a, const auto& b) { return BySeed(a.runs.front(), b.runs.front()); });
  FinishCounts(&report);
  report.canaries = FinishCanaries();
  report.missing_runs = MissingRuns();
  for (const auto& [index, time] : shards_) report.timing.wall_ms += time;
  for (uint32_t index = 1; index <= report.shards; ++index) {
    if (!shards_.contains(index)) report.missing_shards.push_back(index);
  }
  return report;
}

}  // namespace paxsim
