#include "sim/lib/reports/campaign/junit.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "absl/strings/str_format.h"
#include "sim/lib/reports/campaign/derived.h"
#include "sim/lib/reports/campaign/verdict.h"
#include "sim/lib/reports/render.h"
#include "sim/lib/reports/units.h"

namespace paxsim::reports {

extern const EmbeddedText kJUnitTemplate;

namespace {

constexpr size_t kSeedsInCase = 10;

struct Case {
  enum class Outcome : uint8_t { kPassed, kFailed, kSkipped };
  std::string name;
  Outcome outcome = Outcome::kPassed;
  std::string type;     // of the failure
  std::string message;  // one line
  std::string text;     // lines
  std::optional<uint64_t> cpu_us;
};

std::string FirstLine(const std::string& text) { return text.substr(0, text.find('\n')); }

std::string Seconds(uint64_t us) {
  return absl::StrFormat("%d.%06d", us / 1'000'000, us % 1'000'000);
}

// The runs of a group that are of one scenario.
std::vector<const RunRecord*> Of(const FailureGroup& group, const std::string& path) {
  std::vector<const RunRecord*> runs;
  for (const RunRecord& run : group.runs) {
    if (run.scenario == path) runs.push_back(&run);
  }
  return runs;
}

std::string GroupText(const FailureGroup& group, const std::vector<const RunRecord*>& runs) {
  const RunRecord& first = *runs.front();
  std::string text = group.signature + "\n";
  if (first.failure.has_value()) text += "  what:   " + first.failure->what + "\n";
  text += "  seeds:  ";
  for (size_t i = 0; i < std::min(runs.size(), kSeedsInCase); ++i) {
    text += (i == 0 ? "" : ", ") + std::to_string(runs[i]->seed);
  }
  if (runs.size() > kSeedsInCase) text += " and " + Grouped(runs.size() - kSeedsInCase) + " more";
  text += "\n  replay: " + first.replay + "\n";
  if (!group.stored.empty()) text += "  stored: " + group.stored + "\n";
  if (!group.trace.empty()) text += "  trace:  " + group.trace + "\n";
  return text;
}

void AddGroups(const CampaignReport& report, const std::string& path, Case* result) {
  for (const FailureGroup& group : report.groups) {
    const std::vector<const RunRecord*> runs = Of(group, path);
    if (runs.empty() || group.tolerated) continue;
    if (result->message.empty()) {
      result->type = FirstLine(group.signature);
      result->message =
          runs.front()->failure.has_value()
              ? FirstLine(runs.front()->failure->oracle + ": " + runs.front()->failure->what)
              : result->type;
      result->message += ", seed " + std::to_string(runs.front()->seed);
    }
    result->text += GroupText(group, runs);
  }
}

Case ScenarioCase(const CampaignReport& report, size_t index) {
  const ScenarioRow& row = report.scenarios[index];
  Case result;
  result.name = row.name;
  if (index < report.timing.scenario_cpu_us.size()) {
    result.cpu_us = report.timing.scenario_cpu_us[index];
  }
  AddGroups(report, row.path, &result);
  uint64_t failures = row.failures;
  for (const FailureGroup& group : report.groups)
    failures -= group.tolerated ? Of(group, row.path).size() : 0;
  if (failures > 0 || !result.text.empty()) {
    result.outcome = Case::Outcome::kFailed;
    result.text = Grouped(failures) + " of " + Count(row.runs, "run") + " failed\n" + result.text;
    if (result.type.empty()) result.type = result.message = FirstLine(result.text);
  } else if (row.runs == 0) {
    result.outcome = Case::Outcome::kSkipped;
    result.message = "no seed fell on it";
  }
  return result;
}

Case KnownCase(const FailureGroup& group) {
  Case result;
  result.name = "known failure: " + group.signature;
  result.outcome = Case::Outcome::kSkipped;
  result.message = Count(group.runs.size(), "run") + "; replay: " + group.runs.front().replay;
  return result;
}

Case StoredCase(const StoredRun& run) {
  Case result;
  result.name = "stored failure: " + run.path;
  if (!run.failed()) return result;
  result.outcome = run.tolerated ? Case::Outcome::kSkipped : Case::Outcome::kFailed;
  result.type = run.signature;
  result.message = (run.tolerated ? "known failure: " : "") + FirstLine(run.what);
  result.text = run.what + "\n  replay: " + run.replay + "\n";
  return result;
}

// A demand on the campaign as a whole, which `trouble` tells to be missed.
Case DemandCase(const CampaignReport& report, const std::string& name, Trouble trouble) {
  Case result;
  result.name = name;
  const std::vector<Trouble> troubles = TroublesOf(report);
  if (std::find(troubles.begin(), troubles.end(), trouble) == troubles.end()) return result;
  result.outcome = Case::Outcome::kFailed;
  result.type = name;
  result.message = result.text = InWords(trouble, report);
  if (trouble != Trouble::kNeverReached) return result;
  for (const SometimesRow* row : NeverReached(report)) {
    result.text += "\n" + row->name + ": " + row->what;
  }
  return result;
}

std::vector<Case> Cases(const CampaignReport& report) {
  std::vector<Case> cases;
  for (size_t i = 0; i < report.scenarios.size(); ++i) cases.push_back(ScenarioCase(report, i));
  for (const FailureGroup& group : report.groups) {
    if (group.tolerated) cases.push_back(KnownCase(group));
  }
  for (const StoredRun& run : report.stored_runs) cases.push_back(StoredCase(run));
  const bool none = report.all.runs == 0;
  cases.push_back(
      DemandCase(report, "all runs are there",
                 none && report.missing_runs == 0 ? Trouble::kNothingRan : Trouble::kRunsMissing));
  if (report.shards > 1 || !report.missing_shards.empty()) {
    cases.push_back(DemandCase(report, "all shards are there", Trouble::kShardsMissing));
  }
  if (report.canaries.runs > 0 || report.canaries.too_few) {
    cases.push_back(DemandCase(report, "canaries are found", Trouble::kCanariesNotFound));
  }
  if (report.sometimes_required) {
    cases.push_back(DemandCase(report, "every rare branch is reached", Trouble::kNeverReached));
  }
  if (!report.all.conditions.empty()) {
    cases.push_back(DemandCase(report, "every `when` fires", Trouble::kNeverFired));
  }
  return cases;
}

TemplateData CaseData(const Case& result) {
  return {{"name", result.name},
          {"time", result.cpu_us.has_value() ? Seconds(*result.cpu_us) : ""},
          {"passed", result.outcome == Case::Outcome::kPassed},
          {"failed", result.outcome == Case::Outcome::kFailed},
          {"type", result.type},
          {"message", result.message},
          {"text", TextLines(result.text)}};
}

}  // namespace

std::string JUnitXml(const CampaignReport& report) {
  const std::vector<Case> cases = Cases(report);
  TemplateData rows;
  for (const Case& result : cases) rows.push_back(CaseData(result));
  return Render(kJUnitTemplate.text,
                {{"title", FirstLine(report.title)},
                 {"commit", report.commit},
                 {"has_commit", !report.commit.empty()},
                 {"tests", cases.size()},
                 {"failures", std::ranges::count(cases, Case::Outcome::kFailed, &Case::outcome)},
                 {"skipped", std::ranges::count(cases, Case::Outcome::kSkipped, &Case::outcome)},
                 {"time", report.timing.cpu_us > 0 ? Seconds(report.timing.cpu_us) : ""},
                 {"cases", rows}});
}

}  // namespace paxsim::reports
