#include "sim/lib/reports/campaign/verdict.h"

#include <paxsim/search.h>

#include <algorithm>

#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "sim/lib/reports/campaign/derived.h"
#include "sim/lib/reports/units.h"

namespace paxsim::reports {
namespace {

Tally HistoriesOf(const CampaignReport& report) {
  const auto found = report.oracles.find("linearizability");
  return found == report.oracles.end() ? Tally() : found->second.tally;
}

// A `when` that has not fired in fewer runs than this may just have been unlucky.
constexpr uint64_t kRunsToJudgeCondition = 5;
constexpr size_t kSkippedScenariosNamed = 5;

// Lists the events whose `when` never fired: those with enough runs for a verdict if `judged` is
// true, and otherwise the rest. A campaign of a single scenario exists to test this scenario, so
// any number of runs is enough there.
std::vector<std::string> NeverFired(const CampaignReport& report, bool judged) {
  std::vector<std::string> events;
  for (const ScenarioRow& row : report.scenarios) {
    for (const auto& [event, counts] : row.conditions) {
      const bool enough = counts.runs >= kRunsToJudgeCondition || report.scenarios.size() == 1;
      if (counts.fired > 0 || enough != judged) continue;
      events.push_back("\"" + event + "\" in " + Count(counts.runs, "run") + " of " + row.name);
    }
  }
  return events;
}

uint64_t ToleratedRuns(const CampaignReport& report) {
  uint64_t runs = 0;
  for (const FailureGroup& group : report.groups) runs += group.tolerated ? group.runs.size() : 0;
  return runs;
}

std::string StoredFailuresInWords(const CampaignReport& report) {
  std::vector<std::string> paths;
  for (const StoredRun& run : report.stored_runs) {
    if (run.red()) paths.push_back(run.path);
  }
  return Count(paths.size(), "stored failure") + " happened again: " + absl::StrJoin(paths, ", ") +
         ".";
}

std::string Failures(const CampaignReport& report) {
  std::string text = Grouped(report.all.failures) + " of " + Count(report.all.runs, "run") +
                     " failed, in " + Count(FailingScenarios(report), "scenario");
  if (report.groups.size() > 1) text += ", in " + Count(report.groups.size(), "way");
  if (const uint64_t known = ToleratedRuns(report); known > 0)
    text += "; " + Grouped(known) + " of them in a known way";
  return text + ".";
}

std::string CanariesNotFound(const Canaries& canaries) {
  return absl::StrFormat(
      "Of %s with a planted bug, %s failed as they should; %.1f were to be expected. The campaign "
      "would not see a bug: what passed proves nothing until that is explained.",
      Count(canaries.runs, "run"), canaries.found == 0 ? "none" : "only " + Grouped(canaries.found),
      canaries.expected);
}

std::string NeverReachedInWords(const CampaignReport& report) {
  const uint64_t never = NeverReached(report).size();
  return Grouped(never) + " of " + Count(report.sometimes.size(), "rare branch", "rare branches") +
         (never == 1 ? " was" : " were") +
         " never reached, and reaching all was required: no oracle has judged them.";
}

std::string ShardsMissing(const CampaignReport& report) {
  return Grouped(report.missing_shards.size()) + " of " + Count(report.shards, "shard") +
         " missing: " + absl::StrJoin(report.missing_shards, ", ") + ".";
}

std::string RunsMissing(const CampaignReport& report) {
  if (report.cut_short)
    return "The campaign was interrupted before its time was up. It can be continued.";
  return Count(report.missing_runs, "run") +
         (report.missing_runs == 1 ? " that was" : " that were") +
         " asked for did not take place: the campaign was interrupted. It can be continued.";
}

}  // namespace

std::vector<Trouble> TroublesOf(const CampaignReport& report) {
  std::vector<Trouble> troubles;
  if (report.all.failures > ToleratedRuns(report) ||
      !std::ranges::all_of(report.groups, &FailureGroup::tolerated))
    troubles.push_back(Trouble::kFailures);
  if (std::ranges::any_of(report.stored_runs, &StoredRun::red))
    troubles.push_back(Trouble::kStoredFailures);
  if (report.canaries.too_few) troubles.push_back(Trouble::kCanariesNotFound);
  if (report.sometimes_required && !NeverReached(report).empty()) {
    troubles.push_back(Trouble::kNeverReached);
  }
  if (!NeverFired(report, true).empty()) troubles.push_back(Trouble::kNeverFired);
  if (!report.missing_shards.empty()) troubles.push_back(Trouble::kShardsMissing);
  if (report.missing_runs > 0 || report.cut_short) troubles.push_back(Trouble::kRunsMissing);
  if (report.all.runs == 0) troubles.push_back(Trouble::kNothingRan);
  return troubles;
}

std::string Headline(const CampaignReport& report) {
  const std::vector<Trouble> troubles = TroublesOf(report);
  if (troubles.empty()) return "passed";
  switch (troubles.front()) {
    case Trouble::kFailures:
    case Trouble::kStoredFailures:
      return "failed";
    case Trouble::kCanariesNotFound:
      return "canaries not found";
    case Trouble::kNeverReached:
      return "rare branches not reached";
    case Trouble::kNeverFired:
      return "events never fired";
    case Trouble::kShardsMissing:
    case Trouble::kRunsMissing:
    case Trouble::kNothingRan:
      break;
  }
  return "incomplete";
}

std::string InWords(Trouble trouble, const CampaignReport& report) {
  switch (trouble) {
    case Trouble::kFailures:
      return Failures(report);
    case Trouble::kStoredFailures:
      return StoredFailuresInWords(report);
    case Trouble::kCanariesNotFound:
      return CanariesNotFound(report.canaries);
    case Trouble::kNeverReached:
      return NeverReachedInWords(report);
    case Trouble::kNeverFired:
      return "A condition never fired, so its scenario does not test what it says: " +
             absl::StrJoin(NeverFired(report, true), "; ") + ".";
    case Trouble::kShardsMissing:
      return ShardsMissing(report);
    case Trouble::kRunsMissing:
      return RunsMissing(report);
    case Trouble::kNothingRan:
      break;
  }
  return "There is no run to judge by.";
}

std::string InWords(const KnownFailureRow& known) {
  return (known.runs == 0 ? "No run" : Count(known.runs, "run")) + " met the known failure \"" +
         known.text + "\".";
}

std::string PassedInWords(const CampaignReport& report) {
  if (const uint64_t known = ToleratedRuns(report); known > 0) {
    return "No failure is new; " + Grouped(known) + " of " + Count(report.all.runs, "run") +
           " failed in a known way.";
  }
  std::string text = report.all.runs == 1 ? "The one run passed"
                                          : "All " + Count(report.all.runs, "run") + " passed";
  if (HistoriesOf(report).exempt.contains("undecided"))
    text = Count(report.all.runs, "run") + " passed or remained undecided";
  if (report.all.allowed_failures > 0) {
    text += ", " + Grouped(report.all.allowed_failures) +
            " of them with a failure that their scenario allows";
  }
  if (report.canaries.found > 0) text += ", and the canaries were found";
  return text + ".";
}

std::vector<std::string> CaveatsOf(const CampaignReport& report) {
  std::vector<std::string> caveats, skipped;
  for (const ScenarioRow& row : report.scenarios) {
    if (row.runs == 0) skipped.push_back(row.name);
  }
  if (const size_t count = skipped.size(); count > 0 && report.all.runs > 0) {
    if (count > kSkippedScenariosNamed) {
      skipped.resize(kSkippedScenariosNamed);
      skipped.push_back("...");
    }
    caveats.push_back("The campaign was too short for all scenarios: " + Grouped(count) + " of " +
                      Grouped(report.scenarios.size()) + " did not run (" +
                      absl::StrJoin(skipped, ", ") + ").");
  }
  if (const std::vector<std::string> events = NeverFired(report, false); !events.empty()) {
    caveats.push_back(
        "A condition did not fire, but there were too few runs to tell whether it can: " +
        absl::StrJoin(events, "; ") + ".");
  }
  const Tally histories = HistoriesOf(report);
  if (const uint64_t undecided = CountOf(histories.exempt, "undecided"); undecided > 0) {
    caveats.push_back(absl::StrFormat(
        "The checker gave up on %s of %s histories (%.3g %%), which may hide violations; to find "
        "their seeds, search the results file for \"%s\".",
        Grouped(undecided), Grouped(histories.cases()),
        100.0 * static_cast<double>(undecided) / static_cast<double>(histories.cases()),
        kHistoryUndecided));
  }
  return caveats;
}

}  // namespace paxsim::reports
