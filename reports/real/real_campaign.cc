#include "reports/real/real_campaign.h"

#include <paxsim/campaign.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "absl/strings/str_join.h"
#include "scenarios/writer.h"
#include "sim/lib/campaign/digest.h"
#include "sim/lib/reports/campaign/outputs.h"
#include "sim/store/run/subject/store_case.h"

namespace paxosstore::sim {
namespace {

CampaignHeader HeaderOf(const NamedScenario& named, uint64_t first_seed, uint64_t seeds,
                        const std::string& command) {
  CampaignHeader header;
  header.build = BuildOfThisProgram();
  header.scenarios = {{named.path, DigestOf(scenarios::WriteScenario(named.scenario))}};
  header.first_seed = first_seed;
  header.seeds = seeds;
  header.title = named.scenario.name + ", real nodes";
  header.command = command;
  header.catalogue = sim::StoreCatalogue();
  header.counts_rare_branches = false;  // Real nodes do not count rare branches.
  return header;
}

}  // namespace

RealCampaign::RealCampaign(const NamedScenario& scenario, uint64_t first_seed, uint64_t seeds,
                           const std::string& command)
    : path_(scenario.path), builder_(HeaderOf(scenario, first_seed, seeds, command)) {}

void RealCampaign::Add(const real::RealReport& report, const std::string& replay) {
  sim::RunRecord run = RecordOf(report.run, report.run.seed, path_);
  // An undecided run counts as a failure.
  if (!run.failure.has_value() && !report.undecided.empty()) {
    run.failure = sim::Failure{"undecided",
                               "the checker gave up on " + absl::StrJoin(report.undecided, ", "),
                               {report.run.ended_at}};
  }
  if (run.failure.has_value()) run.replay = replay;
  // Every seed is new, so it cannot contradict an earlier result.
  builder_.Add(run).IgnoreError();
  AddWaits(report.waits);
  wall_ms_ += static_cast<uint64_t>(run.virtual_time.ns / 1'000'000);
}

void RealCampaign::AddWaits(const std::vector<sim::WaitRow>& waits) {
  for (const sim::WaitRow& row : waits) {
    const auto known = std::ranges::find(waits_, row.fault, &sim::WaitRow::fault);
    if (known == waits_.end()) {
      waits_.push_back(row);
      continue;
    }
    known->times += row.times;
    known->faulty = std::max(known->faulty, row.faulty);
    known->others = std::max(known->others, row.others);
  }
}

absl::Status RealCampaign::Write(const std::string& folder, const std::string& commit) const {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return absl::UnavailableError(folder + ": cannot be created: " + error.message());
  ReportBuilder builder = builder_;
  builder.AddShard(1, wall_ms_);
  reports::CampaignReport report = builder.Finish();
  report.waits = waits_;
  report.commit = commit;
  return WriteOutputs(report, folder);
}

}  // namespace paxosstore::sim
