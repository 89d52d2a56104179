// Prepares the data for page.html. Each section of the page has a function here, which returns null
// if the section is left out.
#include "sim/lib/reports/campaign/page.h"

#include <paxsim/evidence.h>

#include <algorithm>
#include <cctype>
#include <cmath>
#include <span>

#include "absl/strings/str_format.h"
#include "sim/lib/reports/campaign/confidence.h"
#include "sim/lib/reports/campaign/derived.h"
#include "sim/lib/reports/campaign/fault_families.h"
#include "sim/lib/reports/campaign/verdict.h"
#include "sim/lib/reports/html.h"
#include "sim/lib/reports/render.h"
#include "sim/lib/reports/text_summary.h"
#include "sim/lib/reports/units.h"

namespace paxsim::reports {

extern const EmbeddedText kCampaignTemplate;
extern const EmbeddedText kCampaignStyle;

namespace {

// These three return "" for 0, so that the template can leave out or replace the number.
std::string GroupedIfAny(uint64_t number) { return number == 0 ? "" : Grouped(number); }
std::string CountIfAny(uint64_t number, std::string_view what) {
  return number == 0 ? "" : Count(number, what);
}
std::string AmountIfAny(uint64_t number) {
  return number < 10'000 ? GroupedIfAny(number) : Thousands(number);
}

std::string OneDecimal(double number) { return absl::StrFormat("%.1f", number); }

double Fraction(uint64_t part, uint64_t whole) {
  return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

std::string VirtualTime(const ScenarioRow& row) {
  return LongTime(static_cast<uint64_t>(row.virtual_time.ns) / 1'000'000);
}

// Percent-encodes a path, so that a colon in it cannot begin a URL scheme.
std::string Href(std::string_view path) {
  std::string href;
  for (const char c : path) {
    const auto byte = static_cast<unsigned char>(c);
    const bool plain = byte < 0x80 && (std::isalnum(byte) != 0 ||
                                       std::string_view("-._~/").find(c) != std::string::npos);
    href += plain ? std::string(1, c) : absl::StrFormat("%%%02X", byte);
  }
  return href;
}

// Returns the counters of the catalogue that some run has counted.
std::vector<Catalogue::Counter> ShownCounters(const CampaignReport& report) {
  std::vector<Catalogue::Counter> shown = report.counters;
  std::erase_if(shown, [&](const auto& c) { return CountOf(report.all.counters, c.name) == 0; });
  return shown;
}

TemplateData HeaderSection(const CampaignReport& report) {
  const std::vector<Trouble> troubles = TroublesOf(report);
  const bool good = troubles.empty();
  // A campaign that is only incomplete has neither passed nor failed.
  const bool bad = !good && troubles.front() < Trouble::kShardsMissing;
  TemplateData paragraphs;
  if (good) paragraphs.push_back(PassedInWords(report));
  for (const Trouble trouble : troubles) paragraphs.push_back(InWords(trouble, report));
  for (const KnownFailureRow& row : report.known_failures) paragraphs.push_back(InWords(row));
  for (const std::string& caveat : CaveatsOf(report)) paragraphs.push_back(caveat);
  return {{"style", good ? "good" : (bad ? "bad" : "unsure")},
          {"sign", good ? "✓" : (bad ? "✗" : "?")},
          {"title", report.title},
          {"commit", report.commit},
          {"has_commit", !report.commit.empty()},
          {"headline", Headline(report)},
          {"paragraphs", paragraphs}};
}

TemplateData TilesSection(const CampaignReport& report) {
  TemplateData tiles;
  const auto add = [&tiles](const char* name, const std::string& value) {
    tiles.push_back({{"name", name}, {"value", value}});
  };
  const auto amount = [](uint64_t number) { return number == 0 ? "0" : AmountIfAny(number); };
  const auto rounded = [&amount](double number) {
    return number < 10 ? OneDecimal(number) : amount(static_cast<uint64_t>(number));
  };
  const ScenarioRow& all = report.all;
  const std::optional<uint64_t> last = LastSeed(report);
  add(all.runs == 1 ? "run" : "runs", Grouped(all.runs));
  add(report.scenarios.size() == 1 ? "scenario" : "scenarios", Grouped(report.scenarios.size()));
  add("seeds", Grouped(report.first_seed) + (last ? " – " + Grouped(*last) : " and up"));
  if (report.shards > 1) {
    add("shards",
        Grouped(report.shards - report.missing_shards.size()) + " of " + Grouped(report.shards));
  }
  add("virtual time", VirtualTime(all));
  add("events", amount(all.events));
  add("faults injected", amount(FaultsInjected(all.faults)));
  add("operations checked", amount(all.answered + all.unknown));
  for (const Catalogue::Counter& counter : ShownCounters(report)) {
    add(counter.title.c_str(), amount(CountOf(all.counters, counter.name)));
  }
  for (const auto& [name, count] : OtherCounters(report, all)) add(name.c_str(), amount(count));
  if (report.timing.wall_ms > 0) {
    add(report.shards > 1 ? "wall time, all shards" : "wall time", LongTime(report.timing.wall_ms));
  }
  if (const auto rate = RunsPerSecond(report)) add("runs a second", rounded(*rate));
  if (const auto rate = EventsPerCpuSecond(report)) add("events a CPU second", rounded(*rate));
  if (const auto rate = TimesRealTime(report)) add("real time", rounded(*rate) + " ×");
  return tiles;
}

TemplateData ConfidenceSection(const CampaignReport& report) {
  const ScenarioRow& all = report.all;
  if (all.runs == 0) return nullptr;
  TemplateData failed, least_run;
  if (all.failures > 0) {
    const ShareBounds bounds = ShareBetween(all.failures, all.runs);
    failed = {{"failures", Grouped(all.failures)},
              {"share", OneIn(Fraction(all.failures, all.runs))},
              {"bounds", InWords(bounds)},
              {"runs_needed", Count(static_cast<uint64_t>(3 / bounds.lower) + 1, "run")}};
  } else if (report.scenarios.size() > 1) {
    const ScenarioRow& least = *std::ranges::min_element(report.scenarios, {}, &ScenarioRow::runs);
    least_run = {{"name", least.name},
                 {"runs", Count(least.runs, "run")},
                 {"bound", least.runs == 0 ? "" : OneIn(ShareBelow(0, least.runs))}};
  }
  return {{"runs", Count(all.runs, "run")},
          {"one_run", all.runs == 1},
          {"bound", OneIn(ShareBelow(0, all.runs))},
          {"failed", failed},
          {"least_run", least_run},
          {"no_canaries", report.canaries.available && report.canaries.runs == 0},
          {"unjudged", report.unjudged}};
}

TemplateData FailureGroupData(const CampaignReport& report, size_t index) {
  constexpr size_t kOpenGroups = 3, kListedRuns = 100, kListedSeeds = 12;
  const FailureGroup& group = report.groups[index];
  const RunRecord& first = group.runs.front();
  const size_t runs = group.runs.size();
  TemplateData failure, scenarios, rows;
  if (first.failure.has_value()) {
    failure = {{"what", TextLines(first.failure->what)},
               {"oracle", first.failure->oracle},
               {"event", Grouped(first.failure->moment.event)},
               {"time", ToString(first.failure->moment.time)},
               {"seed", first.seed}};
  }
  for (const auto& [name, count] : ScenariosOf(report, group)) {
    scenarios.push_back({{"first", scenarios.empty()}, {"name", name}, {"count", Grouped(count)}});
  }
  std::string seeds = std::to_string(first.seed);
  for (size_t i = 1; i < std::min(runs, kListedRuns); ++i) {
    const RunRecord& run = group.runs[i];
    if (i < kListedSeeds) seeds += ", " + std::to_string(run.seed);
    const std::string what = run.failure.has_value() ? run.failure->what : "";
    rows.push_back({{"seed", run.seed},
                    {"scenario", NameOf(report, run.scenario)},
                    {"what", what.substr(0, what.find('\n'))},
                    {"replay", TextLines(run.replay)}});
  }
  return {{"number", index + 1},
          {"open", index < kOpenGroups},
          {"signature", group.signature},
          {"tolerated", group.tolerated},
          {"count", Grouped(runs)},
          {"runs", Count(runs, "run")},
          {"share", report.all.runs >= runs ? OneIn(Fraction(runs, report.all.runs)) : ""},
          {"failure", failure},
          {"scenarios", scenarios},
          {"seeds", seeds},
          {"more_seeds", GroupedIfAny(runs - std::min(runs, kListedSeeds))},
          {"has_replay", !first.replay.empty()},
          {"replay", TextLines(first.replay)},
          {"trace", Href(group.trace)},
          {"stored", Href(group.stored)},
          {"size", group.small_size},
          {"others", CountIfAny(runs - 1, "more run")},
          {"rows", rows},
          {"more_rows", GroupedIfAny(runs - std::min(runs, kListedRuns))}};
}

TemplateData FailuresSection(const CampaignReport& report) {
  const size_t count = report.groups.size();
  if (count == 0) return nullptr;
  TemplateData groups;
  for (size_t i = 0; i < count; ++i) {
    if (!report.groups[i].runs.empty()) groups.push_back(FailureGroupData(report, i));
  }
  return {{"several", count > 1 ? Grouped(count) : ""}, {"groups", groups}};
}

// The rate is rounded down, so that only a scenario without failures has 100 %.
std::string PassRate(const ScenarioRow& row) {
  if (row.runs == 0) return "";
  if (row.failures == 0) return "100 %";
  const uint64_t hundredths = (row.runs - row.failures) * 10'000 / row.runs;
  return absl::StrFormat("%d.%02d %%", hundredths / 100, hundredths % 100);
}

TemplateData ScenarioData(const CampaignReport& report, const ScenarioRow& row) {
  constexpr size_t kNameMax = 40;
  TemplateData cells;
  if (report.all.allowed_failures > 0) cells.push_back(AmountIfAny(row.allowed_failures));
  cells.push_back(AmountIfAny(row.events));
  cells.push_back(VirtualTime(row));
  for (const uint64_t n : {row.answered, row.unknown, FaultsInjected(row.faults)}) {
    cells.push_back(AmountIfAny(n));
  }
  for (const Catalogue::Counter& counter : ShownCounters(report)) {
    cells.push_back(AmountIfAny(CountOf(row.counters, counter.name)));
  }
  return {{"name", Shortened(row.name, kNameMax)},
          {"runs", Grouped(row.runs)},
          {"rate", PassRate(row)},
          {"failed", GroupedIfAny(row.failures)},
          {"failed_percent", OneDecimal(Fraction(100 * row.failures, row.runs))},
          {"cells", cells}};
}

TemplateData ScenariosSection(const CampaignReport& report) {
  if (report.scenarios.empty()) return nullptr;
  const ScenarioRow& all = report.all;
  std::vector<ScenarioRow> sorted = report.scenarios;
  std::ranges::stable_sort(sorted, std::greater(), &ScenarioRow::failures);
  TemplateData rows, parts;
  for (const ScenarioRow& row : sorted) rows.push_back(ScenarioData(report, row));
  parts.push_back({{"total", false}, {"rows", rows}});
  if (rows.size() > 1) parts.push_back({{"total", true}, {"rows", ScenarioData(report, all)}});
  TemplateData counters;
  for (const Catalogue::Counter& counter : ShownCounters(report)) {
    counters.push_back({{"column", counter.column}, {"meaning", counter.meaning}});
  }
  return {{"excused", all.allowed_failures > 0}, {"counters", counters}, {"parts", parts}};
}

TemplateData FaultsSection(const CampaignReport& report) {
  const Counts& faults = report.all.faults;
  if (FaultsInjected(faults) == 0) return nullptr;
  uint64_t most = 0;
  for (const auto& [kind, count] : faults) most = std::max(most, count);
  TemplateData families;
  for (const FaultFamily& family : FaultFamilies(report)) {
    TemplateData rows;
    for (const std::string& kind : family.kinds) {
      const uint64_t count = CountOf(faults, kind);
      if (count == 0) continue;
      rows.push_back({{"kind", kind},
                      {"percent", OneDecimal(Fraction(100 * count, most))},
                      {"count", Grouped(count)}});
    }
    if (!rows.empty()) families.push_back({{"name", family.name}, {"rows", rows}});
  }
  std::string never;
  size_t never_count = 0;
  for (const Catalogue::Kind& kind : report.fault_kinds) {
    if (CountOf(faults, kind.name) > 0) continue;
    never += (never_count++ == 0 ? "" : ", ") + kind.name;
  }
  return {{"families", families}, {"never", never}, {"never_count", Count(never_count, "kind")}};
}

TemplateData WaitsSection(const CampaignReport& report) {
  const auto cell = [](Duration wait) {
    const int64_t ms = std::max<int64_t>(wait.ns / 1'000'000, 1);
    return wait.ns == 0 ? "–" : Grouped(static_cast<uint64_t>(ms)) + " ms";
  };
  TemplateData rows;
  for (const WaitRow& row : report.waits) {
    rows.push_back({{"fault", row.fault},
                    {"cells", {GroupedIfAny(row.times), cell(row.faulty), cell(row.others)}}});
  }
  if (rows.empty()) return nullptr;
  return {{"rows", rows}};
}

TemplateData LatenciesSection(const CampaignReport& report) {
  const auto cell = [](Duration time) { return Elapsed(static_cast<uint64_t>(time.ns / 1000)); };
  TemplateData rows;
  for (const auto& [others, row] : report.latencies) {
    const TemplateData cells = {Grouped(row.answers), cell(row.mean()), cell(row.slowest),
                                cell(row.longest_gap)};
    rows.push_back({{"fault", others}, {"cells", cells}});
  }
  if (rows.empty()) return nullptr;
  return {{"rows", rows}};
}

// A cell shows the number of digits of its count, and is null for 0.
TemplateData MatrixCell(const ScenarioRow& row, const std::string& kind) {
  constexpr size_t kShades = 7;
  const uint64_t count = CountOf(row.faults, kind);
  if (count == 0) return nullptr;
  const size_t digits = std::to_string(count).size();
  return {{"scenario", row.name},
          {"count", Grouped(count)},
          {"digits", digits},
          {"shade", std::min(digits, kShades)}};
}

TemplateData MatrixData(const CampaignReport& report, std::span<const ScenarioRow> scenarios) {
  constexpr size_t kNameMax = 30;
  TemplateData columns, families;
  for (const ScenarioRow& row : scenarios) {
    columns.push_back(
        {{"name", Shortened(row.name, kNameMax)}, {"none", FaultsInjected(row.faults) == 0}});
  }
  for (const FaultFamily& family : FaultFamilies(report)) {
    TemplateData rows;
    for (const std::string& kind : family.kinds) {
      TemplateData cells;
      for (const ScenarioRow& row : scenarios) cells.push_back(MatrixCell(row, kind));
      const std::string total = AmountIfAny(CountOf(report.all.faults, kind));
      rows.push_back({{"kind", kind}, {"total", total}, {"cells", cells}});
    }
    families.push_back({{"name", family.name}, {"rows", rows}});
  }
  return {{"columns", columns}, {"width", scenarios.size() + 2}, {"families", families}};
}

TemplateData CoverageSection(const CampaignReport& report) {
  constexpr size_t kColumnsMax = 56;  // This many columns fit on a screen of 1280 pixels.
  const std::span<const ScenarioRow> rows(report.scenarios);
  // For a single scenario, the section on faults has the same information.
  if (rows.size() < 2 || FaultsInjected(report.all.faults) == 0) return nullptr;
  TemplateData faultless, matrices;
  for (const ScenarioRow& row : rows) {
    if (FaultsInjected(row.faults) > 0) continue;
    faultless.push_back({{"first", faultless.empty()}, {"name", row.name}});
  }
  const size_t tables = (rows.size() + kColumnsMax - 1) / kColumnsMax;
  const size_t columns = (rows.size() + tables - 1) / tables;
  for (size_t at = 0; at < rows.size(); at += columns) {
    const size_t count = std::min(columns, rows.size() - at);
    matrices.push_back(MatrixData(report, rows.subspan(at, count)));
  }
  return {{"faultless", faultless},
          {"faultless_count", CountIfAny(faultless.size(), "scenario")},
          {"matrices", matrices}};
}

TemplateData SometimesSection(const CampaignReport& report) {
  if (!report.sometimes_counted || report.sometimes.empty()) return nullptr;
  std::vector<SometimesRow> sorted = report.sometimes;
  std::ranges::stable_sort(sorted, {}, &SometimesRow::count);
  TemplateData never, reached;
  for (const SometimesRow& row : sorted) {
    TemplateData& list = row.count == 0 ? never : reached;
    list.push_back({{"name", row.name}, {"what", row.what}, {"count", AmountIfAny(row.count)}});
  }
  return {{"required", report.sometimes_required},
          {"total", Grouped(sorted.size())},
          {"never", never},
          {"never_count", GroupedIfAny(never.size())},
          {"reached", reached},
          {"reached_count", GroupedIfAny(reached.size())}};
}

TemplateData OraclesSection(const CampaignReport& report) {
  if (report.oracles.empty()) return nullptr;
  TemplateData rows;
  for (const auto& [name, row] : OraclesByShare(report)) {
    TemplateData reasons;
    for (const auto& [reason, count] : row.tally.exempt)
      reasons.push_back({{"reason", reason}, {"count", AmountIfAny(count)}});
    rows.push_back({{"name", name},
                    {"runs", Grouped(row.runs)},
                    {"judged", AmountIfAny(row.tally.judged)},
                    {"percent", std::to_string(JudgedPercent(row.tally))},
                    {"reasons", reasons}});
  }
  return {{"rows", rows}};
}

double ExpectedFinds(const CanaryRow& row) {
  return Fraction(row.runs * row.expected_permille, 1000);
}

// Whether a bug was found so rarely that its oracle may be broken, even if the others work.
bool FarTooFew(const CanaryRow& row) {
  // A bug that was found in every measured run may still be missed in the next one.
  constexpr double kChanceMax = 0.98;
  constexpr double kUnlikely = 1e-5;  // The threshold is low because it is applied to every bug.
  const double chance = std::min(Fraction(row.expected_permille, 1000), kChanceMax);
  return ChanceOfAtMost(row.found, row.runs, chance) < kUnlikely;
}

// The bugs that were missed most come first. If there are many bugs, those that were always found
// get a second table, which is folded.
TemplateData CanaryTables(std::vector<CanaryRow> rows) {
  constexpr size_t kOpenRows = 15;
  std::erase_if(rows, [](const CanaryRow& row) { return row.runs == 0; });
  std::ranges::stable_sort(rows, {}, [](const CanaryRow& row) {
    return row.found < row.runs ? static_cast<double>(row.found) - ExpectedFinds(row) : HUGE_VAL;
  });
  TemplateData open, rest, tables;
  for (const CanaryRow& row : rows) {
    const bool missed = row.found < row.runs, blind = FarTooFew(row);
    TemplateData& table = missed || rows.size() <= kOpenRows ? open : rest;
    table.push_back({{"bug", row.bug},
                     {"mechanism", row.mechanism},
                     {"scenario", row.scenario},
                     {"found", Grouped(row.found) + " of " + Grouped(row.runs)},
                     {"expected", OneDecimal(ExpectedFinds(row))},
                     {"missed", missed},
                     {"style", blind ? "bad" : "unsure"},
                     {"sign", blind ? "✗" : "○"}});
  }
  if (!open.empty()) tables.push_back({{"folded", false}, {"rows", open}});
  if (!rest.empty()) tables.push_back({{"folded", Count(rest.size(), "bug")}, {"rows", rest}});
  return tables;
}

TemplateData CanariesSection(const Canaries& canaries) {
  if (canaries.runs == 0) return nullptr;
  const auto blind = static_cast<uint64_t>(std::ranges::count_if(canaries.rows, FarTooFew));
  const double chance = canaries.probability;
  return {{"too_few", canaries.too_few},
          {"runs", Count(canaries.runs, "run")},
          {"found", Count(canaries.found, "was", "were")},
          {"expected", OneDecimal(canaries.expected)},
          {"below_expected", static_cast<double>(canaries.found) < canaries.expected},
          {"probability",
           chance < 0.0001 ? "less than one in 10,000" : absl::StrFormat("%.2g %%", chance * 100)},
          {"blind", CountIfAny(blind, "bug")},
          {"one_in", GroupedIfAny(canaries.one_in)},
          {"tables", CanaryTables(canaries.rows)}};
}

TemplateData RepeatSection(const CampaignReport& report) {
  const std::optional<uint64_t> last = LastSeed(report);
  return {{"hash", absl::StrFormat("%016x", report.trace_hash)},
          {"reruns", report.all.reruns > 0 ? Count(report.all.reruns, "run was", "runs were") : ""},
          {"has_command", !report.command.empty()},
          {"command", TextLines(report.command)},
          {"timed", report.asked_time_ms.has_value()},
          {"missing_runs", CountIfAny(report.missing_runs, "run")},
          {"missing_shards", !report.missing_shards.empty()},
          {"next_seed", last.has_value() ? std::to_string(*last + 1) : ""}};
}

}  // namespace

std::string CampaignPage(const CampaignReport& report) {
  constexpr size_t kTitleMax = 60;
  const std::string title =
      "Campaign " + Headline(report) + ": " + Shortened(report.title, kTitleMax);
  const TemplateData data = {
      {"header", HeaderSection(report)},         {"tiles", TilesSection(report)},
      {"confidence", ConfidenceSection(report)}, {"failures", FailuresSection(report)},
      {"scenarios", ScenariosSection(report)},   {"faults", FaultsSection(report)},
      {"waits", WaitsSection(report)},           {"latencies", LatenciesSection(report)},
      {"coverage", CoverageSection(report)},     {"oracles", OraclesSection(report)},
      {"sometimes", SometimesSection(report)},   {"canaries", CanariesSection(report.canaries)},
      {"repeat", RepeatSection(report)}};
  return ToHtml({title, kCampaignStyle.text, Render(kCampaignTemplate.text, data)});
}

}  // namespace paxsim::reports
