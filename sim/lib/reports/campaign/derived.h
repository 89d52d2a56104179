// Numbers that are computed from a campaign's report.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_DERIVED_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_DERIVED_H_

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/lib/reports/campaign/campaign_report.h"

namespace paxsim::reports {

// The number of faults of all kinds.
uint64_t FaultsInjected(const Counts& faults);
// The counters of `row` that are not among CampaignReport::counters.
Counts OtherCounters(const CampaignReport& report, const ScenarioRow& row);

std::vector<const SometimesRow*> NeverReached(const CampaignReport& report);

// Returns the judged share of the cases in percent, rounded down, or 0 if there are no cases.
uint64_t JudgedPercent(const Tally& tally);
// Returns the oracles, those with the smallest judged share first.
std::vector<std::pair<std::string, OracleRow>> OraclesByShare(const CampaignReport& report);

size_t FailingScenarios(const CampaignReport& report);
// The index of the row for a path, or nothing.
std::optional<size_t> RowOf(const CampaignReport& report, const std::string& path);
// "crashes" for its path.
std::string NameOf(const CampaignReport& report, const std::string& path);
// How many runs of the group each scenario has, in the campaign's order.
std::vector<std::pair<std::string, uint64_t>> ScenariosOf(const CampaignReport& report,
                                                          const FailureGroup& group);

// Nothing if the number of seeds was not given.
std::optional<uint64_t> LastSeed(const CampaignReport& report);

// Nothing if no time was measured.
std::optional<double> RunsPerSecond(const CampaignReport& report);
std::optional<double> EventsPerCpuSecond(const CampaignReport& report);
std::optional<double> TimesRealTime(const CampaignReport& report);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CAMPAIGN_DERIVED_H_
