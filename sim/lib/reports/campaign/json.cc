#include "sim/lib/reports/campaign/json.h"

#include <nlohmann/json.hpp>

#include "absl/strings/str_format.h"
#include "sim/lib/reports/campaign/derived.h"
#include "sim/lib/reports/campaign/verdict.h"

namespace paxsim::reports {
namespace {

using nlohmann::ordered_json;

std::string Hash(uint64_t hash) { return absl::StrFormat("%016x", hash); }

template <typename T>
ordered_json OrNull(const std::optional<T>& value) {
  return value.has_value() ? ordered_json(*value) : ordered_json(nullptr);
}

ordered_json OrNull(const std::string& text) {
  return text.empty() ? ordered_json(nullptr) : ordered_json(text);
}

ordered_json FaultsByKind(const CampaignReport& report, const Counts& faults) {
  ordered_json json = ordered_json::object();
  for (const Catalogue::Kind& kind : report.fault_kinds) {
    json[kind.name] = CountOf(faults, kind.name);
  }
  return json;
}

ordered_json Row(const CampaignReport& report, const ScenarioRow& row) {
  ordered_json json = {{"scenario", row.path},
                       {"name", row.name},
                       {"runs", row.runs},
                       {"failures", row.failures},
                       {"excused", row.allowed_failures},
                       {"events", row.events},
                       {"virtual_ms", row.virtual_time.ns / 1'000'000},
                       {"answered", row.answered},
                       {"unknown", row.unknown},
                       {"not_done", row.not_done}};
  for (const Catalogue::Counter& counter : report.counters) {
    json[counter.name] = CountOf(row.counters, counter.name);
  }
  for (const auto& [name, count] : OtherCounters(report, row)) json["counters"][name] = count;
  json["reruns"] = row.reruns;
  json["faults"] = FaultsInjected(row.faults);
  json["faults_by_kind"] = FaultsByKind(report, row.faults);
  return json;
}

ordered_json Group(const CampaignReport& report, const FailureGroup& group) {
  ordered_json scenarios = ordered_json::object();
  for (const auto& [name, runs] : ScenariosOf(report, group)) scenarios[name] = runs;
  ordered_json json = {{"signature", group.signature}, {"oracle", nullptr},
                       {"runs", group.runs.size()},    {"first_seed", nullptr},
                       {"scenarios", scenarios},       {"stored", OrNull(group.stored)},
                       {"trace", OrNull(group.trace)}, {"small_size", OrNull(group.small_size)}};
  if (group.tolerated) json["tolerated"] = true;
  if (group.runs.empty()) return json;
  json["first_seed"] = group.runs.front().seed;
  if (group.runs.front().failure.has_value()) {
    json["oracle"] = group.runs.front().failure->oracle;
  }
  return json;
}

ordered_json FailedRun(const FailureGroup& group, const RunRecord& run) {
  const Failure failure = run.failure.value_or(Failure{});
  return {{"scenario", run.scenario},      {"seed", run.seed},
          {"oracle", failure.oracle},      {"signature", group.signature},
          {"what", failure.what},          {"time_us", failure.moment.time.ns / 1000},
          {"event", failure.moment.event}, {"trace_hash", Hash(run.trace_hash)},
          {"replay", run.replay}};
}

void AddFailures(const CampaignReport& report, ordered_json* json) {
  ordered_json groups = ordered_json::array(), failures = ordered_json::array();
  for (const FailureGroup& group : report.groups) {
    groups.push_back(Group(report, group));
    for (const RunRecord& run : group.runs) failures.push_back(FailedRun(group, run));
  }
  for (const StoredRun& run : report.stored_runs) {
    (*json)["stored_runs"].push_back(
        {{"path", run.path}, {"signature", OrNull(run.signature)}, {"tolerated", run.tolerated}});
  }
  (*json)["groups"] = std::move(groups);
  (*json)["failures"] = std::move(failures);
  ordered_json known = ordered_json::array();
  for (const KnownFailureRow& row : report.known_failures) {
    known.push_back({{"text", row.text}, {"runs", row.runs}});
  }
  (*json)["continued_past"] = std::move(known);
}

ordered_json CanariesJson(const Canaries& canaries) {
  if (canaries.one_in == 0 && canaries.runs == 0) return nullptr;
  ordered_json bugs = ordered_json::array();
  for (const CanaryRow& row : canaries.rows) {
    bugs.push_back({{"bug", row.bug},
                    {"scenario", row.scenario},
                    {"runs", row.runs},
                    {"found", row.found},
                    {"expected_permille", row.expected_permille}});
  }
  return {{"one_in", canaries.one_in},
          {"runs", canaries.runs},
          {"found", canaries.found},
          {"expected", canaries.expected},
          {"probability", canaries.probability},
          {"too_few", canaries.too_few},
          {"bugs", bugs}};
}

void AddSometimes(const CampaignReport& report, ordered_json* json) {
  ordered_json counts = report.sometimes_counted ? ordered_json::object() : ordered_json(nullptr);
  ordered_json never = ordered_json::array();
  for (const SometimesRow& row : report.sometimes) {
    if (report.sometimes_counted) counts[row.name] = row.count;
  }
  for (const SometimesRow* row : NeverReached(report)) never.push_back(row->name);
  (*json)["sometimes"] = std::move(counts);
  (*json)["sometimes_required"] = report.sometimes_required;
  (*json)["never_reached"] = std::move(never);
}

ordered_json OraclesJson(const CampaignReport& report) {
  ordered_json json = ordered_json::object();
  for (const auto& [name, row] : report.oracles)
    json[name] = {{"judged", row.tally.judged}, {"exempt", row.tally.exempt}, {"runs", row.runs}};
  return json;
}

ordered_json TimingJson(const CampaignReport& report) {
  ordered_json scenarios = ordered_json::object();
  const std::vector<uint64_t>& cpu = report.timing.scenario_cpu_us;
  for (size_t i = 0; i < std::min(cpu.size(), report.scenarios.size()); ++i) {
    scenarios[report.scenarios[i].name] = cpu[i];
  }
  return {{"shards", report.shards},
          {"wall_ms", report.timing.wall_ms},
          {"cpu_us", report.timing.cpu_us},
          {"scenario_cpu_us", scenarios}};
}

ordered_json WaitsJson(const CampaignReport& report) {
  if (report.waits.empty()) return nullptr;
  ordered_json rows = ordered_json::array();
  for (const WaitRow& row : report.waits) {
    rows.push_back({{"fault", row.fault},
                    {"times", row.times},
                    {"struck_ms", row.faulty.ns / 1'000'000},
                    {"others_ms", row.others.ns / 1'000'000}});
  }
  return rows;
}

ordered_json LatenciesJson(const CampaignReport& report) {
  ordered_json rows = ordered_json::array();
  for (const auto& [others, row] : report.latencies) {
    rows.push_back({{"others", others},
                    {"answers", row.answers},
                    {"mean_us", row.mean().ns / 1000},
                    {"slowest_us", row.slowest.ns / 1000},
                    {"longest_gap_us", row.longest_gap.ns / 1000}});
  }
  return rows;
}

ordered_json Head(const CampaignReport& report) {
  ordered_json troubles = ordered_json::array(), scenarios = ordered_json::array();
  for (const ScenarioRow& row : report.scenarios) scenarios.push_back(Row(report, row));
  for (const Trouble trouble : TroublesOf(report)) troubles.push_back(InWords(trouble, report));
  return {{"format", 1},
          {"title", report.title},
          {"commit", report.commit},
          {"command", report.command},
          {"verdict", Headline(report)},
          {"green", report.green()},
          {"troubles", troubles},
          {"caveats", CaveatsOf(report)},
          {"unjudged", report.unjudged},
          {"first_seed", report.first_seed},
          {"last_seed", OrNull(LastSeed(report))},
          {"seeds", OrNull(report.seeds)},
          {"asked_time_ms", OrNull(report.asked_time_ms)},
          {"missing_shards", report.missing_shards},
          {"missing_runs", report.missing_runs},
          {"trace_hash", Hash(report.trace_hash)},
          {"all", Row(report, report.all)},
          {"scenarios", scenarios}};
}

}  // namespace

std::string CampaignJson(const CampaignReport& report) {
  ordered_json json = Head(report);
  AddFailures(report, &json);
  json["canaries"] = CanariesJson(report.canaries);
  AddSometimes(report, &json);
  json["oracles"] = OraclesJson(report);
  json["waits"] = WaitsJson(report);
  json["latencies"] = LatenciesJson(report);
  json["timing"] = TimingJson(report);
  return json.dump(2, ' ', false, ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace paxsim::reports
